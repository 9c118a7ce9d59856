import type { TableState } from '@perennial/domain/delivery/migration/run/rules';
import type { Coded } from '@perennial/messages/plain';

export type TableProgress = Partial<Coded<'reason'>> & {
  /** `load`, or `rehearsal-1`. */
  load: string;
  table: string;
  attempt: number;
  state: Extract<TableState, 'copying' | 'copied' | 'parked'>;
  read: number;
  written: number;
  quarantined: number;
  merged: number;
  /** Why the copy stopped. */
  reason?: string;
};
