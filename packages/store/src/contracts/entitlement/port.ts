import type {
  Entitlement,
  Refusal,
  ServiceKey,
  ZeroRule,
} from '@perennial/domain/contracts/entitlement/rules';

/** Units are milliseconds where a service is counted in hours, whole units otherwise. */
export type EntitlementUse = {
  service: ServiceKey;
  unit: Entitlement['unit'];
  /** The name of one of the contract's periods. */
  period: string;
  /** `null` without a limit. */
  limit: number | null;
  /** Beyond the limit, by signed approvals; absent where there are none. */
  granted?: number;
  reserved: number;
  drawn: number;
  free: number | null;
  billed: number;
  atZero: ZeroRule;
};

/** What one ticket holds of a service. */
export type TicketEntitlement = Pick<EntitlementUse, 'service' | 'unit' | 'period'> & {
  reserved: number;
  drawn: number;
  billed: number;
  /** Used although nothing was left and the clause does not bill: nobody could refuse it any more. */
  uncovered: number;
  /** Its use is final, until the ticket is closed once more after a reopening. */
  settled: boolean;
  /** Minor units for one hour, day or item that is billed, and their currency. */
  rate?: number;
  currency?: string;
};

export type EntitlementRefusal = Pick<EntitlementUse, 'service' | 'unit' | 'period' | 'limit'> & {
  code: Refusal;
  free: number;
  /** What the ticket asked for. */
  units: number;
};

/** A change in the final use of one piece of work. The figures are negative where it takes back an earlier charge. */
export type Charge = Pick<EntitlementUse, 'service' | 'unit' | 'period'> & {
  /** Such as `T-1042` or `TS-1001`. */
  subject: string;
  at: number;
  /** The contract version whose clause applies, and the instant that decides `period`. */
  version: number;
  countsAt: number;
  /** Includes `billed`. */
  units: number;
  billed: number;
  rate?: number | undefined;
  /** The price of `billed`, in minor units. */
  amount: number;
};

/** Finished work: its units and their price at the contract's rate, and the part of both that is overage. */
export type Delivered = Pick<Charge, 'service' | 'unit' | 'rate'> & {
  used: number;
  worth: number;
  charged: number;
  amount: number;
};

export type UseTotal = Delivered & Pick<EntitlementUse, 'period' | 'reserved' | 'drawn' | 'billed'>;
