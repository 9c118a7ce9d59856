import type { Entitlement, Holding, ServiceKey } from '@perennial/domain/contracts/entitlement/rules';

export type HoldingState = {
  /** From when this state counts in reports. */
  since: number;
  contract: string;
  /** The contract version whose clause applies. */
  version: number;
  service: ServiceKey;
  unit: Entitlement['unit'];
  period: string;
  holding: Holding;
  uncovered: number;
  rate?: number;
  currency?: string;
};

/** Work that a service request has ordered, and for which the request draws. */
export type OrderedWork = {
  no: string;
  hours?: number | undefined;
  days?: number | undefined;
  isDone: boolean;
};

export type HoldingRow = HoldingState & {
  _id: string;
  tenant: string;
  customer: string;
  ticket: string;
  /** The instant that decides `period`: when a request was opened, or when scheduled work is delivered. */
  at: number;
  /** The earlier states, oldest first. */
  past: HoldingState[];
  /** The work of a ticket that has a price of its own: the ids of visits, or `ticket` for all of it. */
  priced?: string[];
  ordered?: OrderedWork[];
};

/** Starts the `ticket` of the use in an opening position. That use is never billed. */
export const openingPrefix = 'opening/';

export const notOpeningUse = { ticket: { $not: new RegExp(`^${openingPrefix}`) } };
