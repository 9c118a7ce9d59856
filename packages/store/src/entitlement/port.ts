import type { Contract } from '@perennial/domain/contract/rules';
import type { Entitlement, Refusal, ServiceKey, ZeroRule } from '@perennial/domain/entitlement/rules';
import type { Scope } from '@perennial/domain/scope/rules';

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

export interface EntitlementRepository {
  /**
   * The twelve services in the periods that `at` lies in; empty where this version of the contract names none.
   * With `until`, as they were before that instant.
   */
  use(scope: Scope, contract: Contract, at: number, until?: number): Promise<EntitlementUse[]>;
  /** Of the services that have a rate, oldest first. */
  charges(scope: Scope, contract: Pick<Contract, 'id'>): Promise<Charge[]>;
  /** The work that was finished from `from` until before `to`, by service, unit and rate. */
  delivered(
    scope: Scope,
    contract: Pick<Contract, 'id'>,
    span: { from: number; to: number },
  ): Promise<Delivered[]>;
  /** The contract that each of these runs of a customer counts under, by number. */
  contractsOf(scope: Scope, customer: string, nos: string[]): Promise<Map<string, string>>;
  /** When a run, a session or other work without a ticket counts for the scope's customer. */
  countsAt(scope: Scope & { customer: string }, no: string): Promise<number | undefined>;
  /** Those of these service requests that draw on a contract, and have ordered no work yet. */
  unserved(scope: Scope, nos: string[]): Promise<string[]>;
  /** Undefined where its contract counted nothing when it was opened, or the ticket is outside the scope. */
  ofTicket(scope: Scope, no: string): Promise<TicketEntitlement | undefined>;
  /** What a migration, an upgrade or a regulation update (`regulation/{id}`) holds, by customer. With `hours`: what it would hold if it took that long. */
  ofRun(scope: Scope, no: string, hours?: number): Promise<(TicketEntitlement & { customer: string })[]>;
}
