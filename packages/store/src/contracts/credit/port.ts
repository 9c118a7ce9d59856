import type { Credit } from '@perennial/domain/contracts/credit/rules';

export type CreditRecord = {
  /** `{ticket}.{seq of the breach}.{clause}`, e.g. `T-1001.4.p1-response`. */
  id: string;
  customer: string;
  contract: string;
  /** The version of the contract whose clause grants it. */
  version: number;
  ticket: string;
  /** The event of the breach: `{workflowId}/{seq}`. */
  event: string;
  /** Of the due instant, `2026-03`. */
  month: string;
  currency: string;
  timeZone: string;
  credit: Credit;
};
