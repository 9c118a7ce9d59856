/** Matches re-read source rows against the quarantine. Compares all values, since rows may have no key. */
import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import type { Correction } from './corrections.ts';
import type { HeldRowRead } from './refused-rows.ts';

const textOf = (row: SourceRow): string =>
  JSON.stringify(
    row.map((field) =>
      field === null || typeof field === 'string' ? field : [Buffer.from(field.bytes).toString('hex')],
    ),
  );

export type SettledRows = {
  /**
   * Returns the row with any correction applied, or undefined if it is quarantined. Each entry matches once.
   */
  asWritten: (row: SourceRow) => SourceRow | undefined;
  /** Unmatched quarantined rows. After a full scan, these are the ones gone from the source. */
  unmet: () => HeldRowRead[];
};

/** Stateful: create one per scan of the source. */
export const settledRows = (
  corrections: readonly Correction[],
  held: readonly HeldRowRead[],
): SettledRows => {
  const corrected = Map.groupBy(corrections, ({ read }) => textOf(read));
  const waiting = Map.groupBy(held, ({ row }) => textOf(row));
  return {
    asWritten: (row) => {
      if (corrected.size + waiting.size === 0) return row;
      const text = textOf(row);
      return corrected.get(text)?.shift()?.written ?? (waiting.get(text)?.shift() ? undefined : row);
    },
    unmet: () => [...waiting.values()].flat(),
  };
};
