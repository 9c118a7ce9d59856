/** One write to the old system, and why it was refused. */

import type { Text } from '@perennial/messages/message';

/** `of` is a caller's tag, returned with any refusal. */
export type Operation<Of> = { of: Of; table: string } & (
  | { kind: 'insert'; values: Values }
  | { kind: 'update'; key: OldKey; values: Values }
  | { kind: 'drop'; key: OldKey }
);

export type Refusal<Of> = Text & { of: Of; code: string };

export type Values = ReadonlyMap<string, string | null>;

/** Identifies old-system rows by value. `unique`: matches at most one row. */
export type OldKey = { columns: readonly string[]; values: readonly string[]; unique: boolean };
