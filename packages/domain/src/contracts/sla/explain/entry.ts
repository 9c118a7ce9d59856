import type { Named, OpenKind } from '../../calendar/rules.ts';
import type { ClosedReason } from './closed.ts';
import type { PauseNote } from './stretches.ts';

/** Instants are epoch ms, half-open. `totalMs` is the counted time from the clock's start to the end of this entry. */
export type LedgerEntry = {
  from: number;
  to: number;
  kind: 'counted' | 'paused' | 'closed';
  countedMs: number;
  totalMs: number;
  /** The entry lies in the future, before the due time. */
  ahead: boolean;
  /** Set on counted entries. `earlier` merges old entries, including their closed time. */
  window?: WindowNote;
  pause?: PauseNote;
  closed?: ClosedReason;
};

export type WindowNote = Named & { kind: OpenKind | 'earlier'; date: string };
