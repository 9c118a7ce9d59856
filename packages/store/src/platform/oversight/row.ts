import type { Review } from '@perennial/domain/platform/oversight/rules';

export type OversightRow = {
  /** `{tenant}/{contract}/{period}/{ticket}` */
  _id: string;
  tenant: string;
  /** `{contract}/{period}` */
  report: string;
  review: Review;
  note: string;
};
