/**
 * Change capture during and after the copy. A change only identifies a row, which is then re-read and written
 * in its current state. Order and duplicates therefore do not matter, and a crash only repeats work.
 */
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import type { Text } from '@perennial/messages/message';

/** A table to capture and its key columns, in key order. */
export type CapturedTable = { table: string; key: readonly string[] };

export type Change = {
  table: string;
  key: readonly string[];
  /**
   * `touched`: the operation is unknown. A key change is a delete plus an insert. `truncate` has an empty
   * key.
   */
  op: 'insert' | 'update' | 'delete' | 'touched' | 'truncate';
  /** The row's before-image, if the source provides one. */
  old?: Readonly<Record<string, Field>>;
};

export type ChangeBatch = {
  items: readonly Change[];
  /** What `confirm` takes once the batch is applied. */
  cursor: string;
  /** Age of the oldest change in the batch, by the source's clock. */
  lagMs?: number;
  /** Bytes of log the source keeps for us. */
  lagBytes?: number;
};

/**
 * By table: a text that stays the same only while neither the table's definition nor its capture is touched. A table whose
 * capture may miss changes right now has none.
 */
export type Fingerprints = ReadonlyMap<string, string>;

export type ChangeSource = {
  /** `unseen`: deletes are not captured and must be found by comparing counts. */
  deletes: 'seen' | 'unseen';
  /**
   * Starts durable capture. Must run before the copy's bounds are fixed. A repeated call only restores what
   * was dropped or disabled. Rejects with a remedy if the source is not configured for capture.
   */
  begin: () => Promise<void>;
  /** Absent where capture can never be shown to be complete. */
  fingerprints?: () => Promise<Fingerprints>;
  /** Returns about `limit` changes in source order. Unconfirmed changes may be redelivered. */
  changes: (limit: number) => Promise<ChangeBatch>;
  /** Acknowledges changes up to the cursor. A stale cursor is ignored. */
  confirm: (cursor: string) => Promise<void>;
  /** Returns a position after everything committed at the source so far. */
  barrier: () => Promise<string>;
  /** Whether all changes before the position have been delivered and confirmed. */
  passed: (mark: string) => Promise<boolean>;
  /** Removes all capture objects from the source and closes the adapter. Idempotent, also after a crash. */
  end: () => Promise<void>;
  /** Closes the connections; capture continues. */
  close: () => Promise<void>;
};

/** The source is not configured for change capture. The message includes the remedy. */
export class CannotFollow extends Error {
  readonly text: Text;
  constructor(text: Text) {
    super(text.message);
    this.text = text;
    this.name = 'CannotFollow';
  }
}
