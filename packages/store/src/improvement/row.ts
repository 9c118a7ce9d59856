import type { Improvement } from '@perennial/domain/improvement/rules';

export type ImprovementRow = {
  /** `{tenant}/{no}` */
  _id: string;
  tenant: string;
  customer: string;
  contract: string;
  isOpen: boolean;
  improvement: Improvement;
};
