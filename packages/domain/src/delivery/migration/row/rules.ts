/**
 * Row types. Values stay text throughout: decimals, big integers and dates never become JavaScript numbers.
 */
import type { Text } from '@perennial/messages/plain';

/** A binary value, or text that could not be decoded. */
export type RawBytes = { bytes: Uint8Array; undecodable: boolean };

export type Field = string | null | RawBytes;

/** In the order of the columns asked for. */
export type SourceRow = readonly Field[];

/** In the order of the target table's planned columns, as PostgreSQL reads them in. Bytes stand as `\\x…`. */
export type TargetRow = readonly (string | null)[];

/** Why a row is quarantined. `column` is the target's; `value` is the decoded text, if any. */
export type Rejection = Text & { rule: string; column?: string; value?: string };

/** A rule's correction or warning. */
export type Notice = { rule: string; column: string; kind: 'fixed' | 'warned' };

/** `row` is for the main table, and `splits` for its split tables. */
export type RowOutcome =
  | {
      kind: 'written';
      row: TargetRow;
      splits: readonly { into: string; row: TargetRow }[];
      notices: readonly Notice[];
    }
  | { kind: 'rejected'; rejections: readonly Rejection[] }
  | { kind: 'stopped'; rejection: Rejection };

/**
 * Tests from the UTF-8 COPY bytes [start, end) whether the rules leave a value unchanged. False only means
 * that it must be mapped.
 */
export type Untouched = (bytes: Uint8Array, start: number, end: number) => boolean;

/** Where the value of a target's column comes from. */
export type ColumnSource = {
  /** Columns of the source it is made of. */
  needs: readonly number[];
  /** The source column that it copies, apart from rules and type conversion. */
  from?: number;
  /** `true`: always passes through. A function tests each value's bytes. Absent: must be mapped. */
  untouched?: true | Untouched;
};

/** Built once for a table from plan and both schemas; called for every row, so it allocates as little as it can. */
export type RowMapper = {
  /** Columns to read from the source, in this order. */
  sourceColumns: readonly string[];
  /** Columns written to the target, in this order. */
  targetColumns: readonly string[];
  /** With `only`, maps just the columns marked 1 and leaves the rest null; `row` needs only their inputs. */
  map: (row: SourceRow, only?: Uint8Array) => RowOutcome;
  /** Allocates the new ids that these rows need. Await it before mapping them. */
  prepare?: (rows: readonly SourceRow[]) => Promise<void>;
  /** Enables the fast path for COPY text. If absent, every row is mapped in full. */
  parts?: {
    /** In the order of `targetColumns`. */
    columns: readonly ColumnSource[];
    /** Source columns needed by table-level rules and splits, if there are any. */
    whole?: readonly number[];
  };
};

export const heldRowStates = ['open', 'fixed', 'waived'] as const;

export type HeldRowState = (typeof heldRowStates)[number];
