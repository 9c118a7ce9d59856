/** Moving in during a contract's term. Dates are YYYY-MM-DD in the contract's time zone, and money is in minor units. */

import type { Level } from '../../desk/ticket/rules.ts';
import type { Coverage } from '../coverage/rules.ts';
import type { Entitlement, ServiceKey } from '../entitlement/rules.ts';
import type { ObligationKind } from '../obligation/rules.ts';

export const openingLimits = { lines: 200, daysAhead: 90, listedIncidents: 200 } as const;

/** The annual review and the renewal are left out, because they need the customer's signature. */
export const deliverableKinds = [
  'version-plan',
  'health-check',
  'drill',
  'security-review',
  'training',
  'document-review',
  'assessment',
  'survey',
  'quarterly-report',
] as const satisfies ObligationKind[];

/** `amount` is in hours, days or items. `on` chooses the allowance's period. */
export type UsedBefore = { service: ServiceKey; unit: Entitlement['unit']; amount: number; on: string };

type DeliveredBefore = { kind: (typeof deliverableKinds)[number]; on: string; site?: string | undefined };

export type Opening = {
  contract: string;
  customer: string;
  /** As entered. The effective day also depends on the contract's records. */
  recordsFrom?: string | undefined;
  /** At most one of `paid` and `balance`. Either is as of the end of `moneyOn`. */
  paid?: number | undefined;
  balance?: number | undefined;
  /** Waived up to that day, with tax. A `balance` already reflects it. */
  discount?: number | undefined;
  invoiced?: number | undefined;
  moneyOn?: string | undefined;
  used: UsedBefore[];
  delivered: DeliveredBefore[];
  rev: number;
};

/** It has no title, because a signed report cannot be erased. Times are those of the old system, in epoch ms. */
export type ImportedIncident = {
  no: string;
  level: Level;
  module: string;
  openedAt: number;
  closedAt?: number;
};

/** What a report's period holds that Perennial did not measure. A report has none if everything was measured. */
export type Unmeasured = Pick<Opening, 'used' | 'delivered'> & {
  recordsFrom: string;
  /** Absent if the records cover the whole period. */
  coverage?: Coverage | undefined;
  /** The coverage is inconclusive only because of a day or a history that the vendor entered. */
  keepsFeeReductions?: true;
  /** At most `openingLimits.listedIncidents` of `importedCount`, the most severe first. */
  imported: ImportedIncident[];
  importedCount: number;
};

export type OpeningMoney = Pick<Opening, 'paid' | 'balance' | 'discount' | 'invoiced' | 'moneyOn'>;
