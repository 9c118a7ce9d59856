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

export const maxReported = 200;
