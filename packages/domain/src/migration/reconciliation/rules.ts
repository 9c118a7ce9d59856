/** What a customer checks before accepting a load. Amounts are exact decimals. */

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

/** Values of one target column that differ from the source's. `table` is the plan's name. */
export type ValueChange = {
  table: string;
  column: string;
  kind: (typeof valueChangeKinds)[number];
  rows: number;
  examples: { from: string | null; to: string | null }[];
};
