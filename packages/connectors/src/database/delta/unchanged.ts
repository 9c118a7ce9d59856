import type { TargetRow } from '@perennial/domain/delivery/migration/row/rules';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import type { WantedRow } from './map-changes.ts';
import type { OpenSplit } from './open-delta.ts';
import type { Line } from './target-rows.ts';

const textOf = (row: TargetRow): string => encodeLine(row).slice(0, -1);
const json = (value: unknown): string => JSON.stringify(value);

export type ExistingRows = {
  /** By the key's JSON. */
  there: ReadonlyMap<string, Line>;
  splits: readonly OpenSplit[];
  /** Reads the split rows of these parent keys. */
  partsOf: (split: OpenSplit, keys: readonly (readonly string[])[]) => Promise<readonly Line[]>;
};

/**
 * Returns the rows that already match the target, including their splits. A change redelivered after a crash
 * is thus neither written nor counted twice.
 */
export const unchangedRows = async (
  rows: readonly WantedRow[],
  { there, splits, partsOf }: ExistingRows,
): Promise<Set<WantedRow>> => {
  const same = rows.filter(({ key, row }) => there.get(json(key))?.text === textOf(row));
  const differ = new Set<WantedRow>();
  for (const split of splits) {
    const keys = same.map(({ key }) => key);
    const parts = Map.groupBy(await partsOf(split, keys), ({ key }) => json(key));
    for (const wanted of same) {
      const lines = wanted.splits.filter(({ into }) => into === split.write.table).map((s) => textOf(s.row));
      const lying = (parts.get(json(wanted.key)) ?? []).map(({ text }) => text);
      if (json(lines.sort()) !== json(lying.sort())) differ.add(wanted);
    }
  }
  return new Set(same.filter((wanted) => !differ.has(wanted)));
};
