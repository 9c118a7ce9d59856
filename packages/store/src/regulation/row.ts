import type { Regulation } from '@perennial/domain/regulation/rules';

export type RegulationRow = {
  /** `{tenant}/{id}` */
  _id: string;
  tenant: string;
  isOpen: boolean;
  regulation: Regulation;
};
