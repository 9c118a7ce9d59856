/** What migrations and upgrades have in common in the store: a plan by its hash, and a run that follows it. */
import type { Scope } from '@perennial/domain/scope/rules';

/** A plan by its hash. It never changes; who may see it is decided by the runs that follow it. */
export type StoredText<P> = {
  hash: string;
  plan: P;
  /** As its author wrote it, with comments; the first text that came under the hash. */
  text: string;
  /** Epoch ms. */
  createdAt: number;
  /** Id of its author. */
  by: string;
};
export type PlanText<P> = Pick<StoredText<P>, 'hash' | 'plan' | 'text'>;

export type FlowOpened<R> =
  | { kind: 'created' | 'repeated'; record: R }
  /** The Idempotency-Key stands for another body. */
  | { kind: 'conflict' };

/** Set by `perennial restore` on a run that was under way: none of its steps runs until a person confirms. Epoch ms. */
export type RestoreHold = { backupAt: number };

export interface RestoreHolds {
  restoreHold(tenant: string, no: string): Promise<RestoreHold | undefined>;
  /** Lifts the hold and records who confirmed the site's state. Does nothing without a hold. */
  confirmRestore(scope: Scope, no: string, note: string): Promise<void>;
}

/** What a run has told: all up to a number, and by their names what it may tell again under another one. */
export type Told = { seq: number; names: string[] };
