/** What the quarantine knows of rows that are read again. They are matched by all their values, for they may have no key. */
import type { SourceRow } from '@perennial/domain/migration/row/rules';
import type { Correction } from './corrections.ts';
import type { HeldRowRead } from './refused-rows.ts';

const textOf = (row: SourceRow): string =>
  JSON.stringify(
    row.map((field) =>
      field === null || typeof field === 'string' ? field : [Buffer.from(field.bytes).toString('hex')],
    ),
  );

export type SettledRows = {
  /** The row as it was written, corrected or not; undefined where it is held back. Each entry answers for one row. */
  asWritten: (row: SourceRow) => SourceRow | undefined;
  /** Held-back rows that nobody has asked about: after a whole reading, those the source has no more. */
  unmet: () => HeldRowRead[];
};

/** For one reading of the source. */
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
