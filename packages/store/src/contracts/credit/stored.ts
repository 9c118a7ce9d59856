import type { BreachFact, Credit } from '@perennial/domain/contracts/credit/rules';

export type BreachRow = {
  _id: string;
  tenant: string;
  customer: string;
  contract: string;
  version: number;
  ticket: string;
  seq: number;
  /** The year of its due time, in the contract's time zone. */
  year: string;
  fact: BreachFact;
};

export type CreditRow = {
  _id: string;
  tenant: string;
  customer: string;
  contract: string;
  version: number;
  ticket: string;
  event: string;
  year: string;
  quarter: string;
  month: string;
  state: Credit['state'];
  /** A sort key made of the due time and the id. */
  position: string;
  currency: string;
  timeZone: string;
  rev: number;
  /** Commands that were carried out, by their Idempotency-Key. */
  requests: { key: string; bodyHash: string }[];
  credit: Credit;
};
