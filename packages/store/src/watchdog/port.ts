import type { Level } from '@perennial/domain/ticket/rules';

/** The kinds of record that need a running workflow while they are open. They are repaired in this order. */
export const watchedKinds = [
  'ticket',
  'migration',
  'upgrade',
  'site-upgrade',
  'approval',
  'quarterly-report',
] as const;
export type WatchedKind = (typeof watchedKinds)[number];

export type Fault =
  | 'failing'
  | 'cancelled'
  | 'terminated'
  | 'ended'
  | 'missing'
  | 'behind'
  | 'foreign'
  | 'timingOut'
  | 'notStoring'
  | 'unreadable'
  // These are of a vendor's whole desk.
  | 'unreachable'
  | 'noWorker'
  | 'late';

/** Why the watchdog leaves a fault to a person. */
export type Obstacle = 'gaveUp' | 'upgrading' | 'noWorker' | 'needsOperator';

/** A workflow that makes no progress, or that was recently restarted. */
export type Stall = {
  /** A workflow id, or `desk/{tenant}`. */
  id: string;
  tenant: string;
  fault: Fault;
  /** When the fault was first seen. Absent once the workflow has been restarted. */
  since?: number;
  /** The times of the consecutive restarts for this fault. */
  restarts: number[];
  /** Set once it needs a person. */
  obstacle?: Obstacle;
  notifiedAt?: number;
  /** In English, for the operator. */
  detail?: string;
};

export type StallRow = Omit<Stall, 'id'> & { _id: string };
export type SuspectRow = { _id: string; at: Date };

/** Reads across all tenants. Lists hold workflow ids. */
export interface WatchdogRepository {
  /** Takes or renews the right to run the watchdog. */
  lease(holder: string, forMs: number): Promise<boolean>;
  /** Open records in the order of their ids, after the given one. */
  open(kind: WatchedKind, limit?: number, after?: string): Promise<string[]>;
  /** Tickets whose next deadline is before the instant, longest overdue first. */
  overdue(level: Level, before: number, limit: number): Promise<string[]>;
  isAnyOverdue(before: number): Promise<boolean>;
  /** Those with a stall. */
  stalledTenants(): Promise<string[]>;
  /** The vendors that have an open record or a stall. */
  tenants(): Promise<string[]>;
  /** Asks the watchdog to examine the workflow in its next pass. */
  suspect(workflowId: string): Promise<void>;
  suspects(limit: number): Promise<string[]>;
  clearSuspect(workflowId: string): Promise<void>;
  stall(id: string): Promise<Stall | undefined>;
  /** A random sample, so that stalls which last do not crowd out the others. */
  sampleStalls(limit: number): Promise<string[]>;
  /** The stalls that need a person, oldest first and at most `maxReported`. */
  reported(tenant?: string): Promise<Stall[]>;
  save(stall: Stall): Promise<void>;
  clear(id: string): Promise<void>;
}

export const maxReported = 200;
