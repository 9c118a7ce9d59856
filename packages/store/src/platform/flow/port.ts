/** An immutable, content-addressed plan. Access follows from the runs that use it. */
export type StoredText<P> = {
  hash: string;
  plan: P;
  /** The first source text stored under this hash, including comments. */
  text: string;
  /** Epoch ms. */
  createdAt: number;
  /** Id of its author. */
  by: string;
};
export type PlanText<P> = Pick<StoredText<P>, 'hash' | 'plan' | 'text'>;

export type FlowOpened<R> =
  | { kind: 'created' | 'repeated'; record: R }
  /** The Idempotency-Key was used with a different body. */
  | { kind: 'conflict' };

/** Set by `perennial restore` on a run that was under way: none of its steps runs until a person confirms. Epoch ms. */
export type RestoreHold = { backupAt: number };

/** Events already stored: all up to `seq`, plus the deduplication keys of those that may recur with another seq. */
export type StoredEvents = { seq: number; names: string[] };
