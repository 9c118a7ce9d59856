import type { Release } from '@perennial/domain/delivery/release/rules';

export type ReleaseRow = {
  /** `{tenant}/{product}@{version}` */
  _id: string;
  tenant: string;
  product: string;
  state: string;
  rev: number;
  release: Release;
};
