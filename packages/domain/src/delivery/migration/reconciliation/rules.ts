/** What a customer checks before accepting a load. Amounts are exact decimals. */
import type { Caveats } from '../coverage/rules.ts';

/** A file of the source, as the run read it. */
export type SourceFile = { name: string; bytes: number; sha256: string };

/** How the rows of a target table differ from the load that they replace. */
export type ReplacedRows = {
  table: string;
  added: number;
  changed: number;
  removed: number;
  unchanged: number;
};

export const valueChangeKinds = [
  'rounded',
  'defaulted',
  'lookupMissed',
  'codeUnmapped',
  'mergeDisagreed',
] as const;

/** The built-in rules under which the ledger counts them. */
export const changeRules = {
  rounded: 'lossy',
  defaulted: 'coalesce.default',
  lookupMissed: 'lookup.null',
  codeUnmapped: 'codes.other',
  mergeDisagreed: 'merge.first',
} as const;

/** Values of one target column that differ from the source's. `table` is the plan's name. */
export type ValueChange = {
  table: string;
  column: string;
  /** The table and columns that the value is made from, which are the names that the customer knows. */
  source: string;
  kind: (typeof valueChangeKinds)[number];
  rows: number;
  examples: { from: string | null; to: string | null }[];
};

/** `dropped`: a join finds no partner for them. `referenced`: they only supply values to other rows. */
export const rowOutcomes = [
  'moved',
  'summed',
  'filtered',
  'held',
  'dropped',
  'referenced',
  'unaccounted',
] as const;

/**
 * How the rows that a join drops or repeats count. Those of a `strict` table stop the run, unless the plan allows them;
 * those of a `shown` table lead the signers' summary. A `reference` table is expected to have both.
 */
export const tableRoles = ['strict', 'shown', 'reference', 'untraced'] as const;
export type TableRole = (typeof tableRoles)[number];

/** What became of a source table's rows in one entry of the plan. `rows` is the sum of the outcomes; an absent one is zero. */
export type RowAccount = Partial<Record<(typeof rowOutcomes)[number], number>> & {
  table: string;
  entry: string;
  role: TableRole;
  rows: number;
  /** `table` is a query, and these are the rows of its result. */
  isResult?: true;
  /** The view that reads the table. */
  view?: string;
  /** Of a table that amounts are looked up in: the first few keys that no row fetches, or that several rows do. */
  keys?: { dropped?: string[]; repeated?: string[] };
  /** Where the dropped `keys` first appear in an exported sheet. */
  droppedFrom?: { sheet: string; rows: number[] } | undefined;
  /** `mergeOn` adds up the amounts of the merged rows. */
  addsUp?: true;
  /** Of `filtered`: the condition is neither true nor false. */
  filteredNull?: number;
  /** Of `filtered`: another entry's filter selects them. */
  elsewhere?: number;
  /** Of `summed`: `mergeOn` has made them part of another row. */
  merged?: number;
  /** Rows that arrive more than once. */
  repeated?: number;
  /** A sheet's total rows, which are not among `rows`. */
  totalRows?: number;
  filter?: string;
  /** Why the source refused to trace the rows. */
  failure?: string;
  allowed?: { dropped?: string; repeated?: string };
};

const selected = ({ rows, filtered = 0 }: RowAccount): number => rows - filtered;

/** Whether other entries take rows of its table, and none of its own. */
export const isPart = (account: RowAccount, all: readonly RowAccount[]): boolean =>
  account.elsewhere !== undefined &&
  account.elsewhere ===
    all
      .filter((one) => one !== account && one.table === account.table && one.filter !== undefined)
      .reduce((sum, one) => sum + selected(one), 0);

export const causes = [
  'filtered',
  'filteredNull',
  'dropped',
  'repeated',
  'held',
  'corrected',
  'converted',
  'rounded',
  'merged',
  'computed',
  'live',
  'unexplained',
] as const;
export type Cause = (typeof causes)[number];

/** A part of a total's difference. The parts add up to it. */
export type Explanation = { cause: Cause; amount: string; factor?: string };

export type ColumnSum = { table: string; column: string; amount: string };

export type Accounting = {
  rows: RowAccount[];
  values: ValueChange[];
  /** Amounts in the target that no total of a single source column covers. */
  untotalled: ColumnSum[];
  /** Quantities and money in the source's tables that reach no column of the target. */
  leftOut: ColumnSum[];
  /** Columns of quantities or money. Each `unconfirmed` one is named in a limit. Absent in runs of earlier releases. */
  amounts?: Record<'confirmed' | 'excluded' | 'unconfirmed', number>;
  limits: Caveats['limits'];
  /** Users could still write to the source, so both sides are of slightly different moments. */
  isSourceLive: boolean;
};

/** A filter leaves out rows of the table that no other entry takes. */
export const filtersAway = (one: RowAccount, all: readonly RowAccount[]): boolean =>
  Boolean(one.filtered) && !(one.filtered === one.elsewhere && isPart(one, all));
