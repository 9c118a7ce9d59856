import type { ChangedRows } from '../loss/rules.ts';
import type { TableChecksum, TableChecksums } from './schema.ts';

export type TableDifference = {
  name: string;
  /** `rows`: rows were inserted or deleted. `columns`: it has the same rows, and only `columns` differ. */
  kind: 'created' | 'dropped' | 'rows' | 'columns';
  before: number;
  now: number;
  written?: number;
  /** Added, dropped or changed. */
  columns: string[];
  /** Of these, the added and dropped. */
  reshaped: string[];
  /** The added columns that hold values. `counts` does not see those. */
  filled?: string[];
  /** Absent if the rows could not be matched. `columns` differ in the rows that stayed. */
  counts?: ChangedRows & { columns: string[] };
  /** Only FLOAT values differ, and only beyond the digits that mysqldump prints. */
  isRounded?: true;
  isVolatile?: true;
};

const isRounded = (before: TableChecksum, now: TableChecksum, columns: string[]): boolean => {
  const [old, current] = [new Map(before.rounded), new Map(now.rounded)];
  return (
    before.rows === now.rows && columns.every((one) => old.has(one) && old.get(one) === current.get(one))
  );
};

const kindOf = (
  before: TableChecksum | undefined,
  now: TableChecksum | undefined,
  columns: string[],
): TableDifference['kind'] => {
  if (!before) return 'created';
  if (!now) return 'dropped';
  const hasOtherKeys = now.rows > 0 && before.key.some((column) => columns.includes(column));
  return before.rows !== now.rows || hasOtherKeys ? 'rows' : 'columns';
};

/** A table that could not be read on either side is left out. */
export const tableDifferences = (earlier: TableChecksums, later: TableChecksums): TableDifference[] => {
  const byName = ({ tables }: TableChecksums) => new Map(tables.map((table) => [table.name, table]));
  const [befores, nows] = [byName(earlier), byName(later)];
  const unreadable = new Set([...earlier.unreadable, ...later.unreadable].map(({ name }) => name));
  const names = [...new Set([...befores.keys(), ...nows.keys()])].filter((name) => !unreadable.has(name));
  return names.sort().flatMap((name) => {
    const [before, now] = [befores.get(name), nows.get(name)];
    // `*` means that the catalogue was incomplete, so a missing table may still exist.
    if (unreadable.has('*') && !(before && now)) return [];
    const [old, current] = [new Map(before?.columns), new Map(now?.columns)];
    const columns = [...new Set([...old.keys(), ...current.keys()])].filter(
      (one) => old.get(one) !== current.get(one),
    );
    const kind = kindOf(before, now, columns);
    if (kind === 'columns' && columns.length === 0) return [];
    const filled = before?.rows ? columns.filter((one) => !old.has(one) && current.get(one)) : [];
    return {
      name,
      kind,
      before: before?.rows ?? 0,
      now: now?.rows ?? 0,
      ...(now?.written !== undefined && { written: now.written }),
      columns,
      reshaped: columns.filter((one) => old.has(one) !== current.has(one)),
      ...(filled.length > 0 && { filled }),
      ...(!(before?.rows && now?.rows) && {
        counts: { added: now?.rows ?? 0, changed: 0, deleted: before?.rows ?? 0, columns: [] },
      }),
      ...(before && now && isRounded(before, now, columns) && { isRounded: true }),
      ...((before ?? now)?.isVolatile && { isVolatile: true }),
    };
  });
};

/** The differences in tables and columns that `original` lacks. Undoing a migration drops those. */
export const inAddedParts = (
  differences: readonly TableDifference[],
  original: TableChecksums,
): TableDifference[] => {
  const known = new Map(original.tables.map(({ name, columns }) => [name, new Map(columns)]));
  return differences.flatMap((one) => {
    const old = known.get(one.name);
    if (!old) return one;
    const columns = one.columns.filter((column) => !old.has(column));
    return columns.length === 0 ? [] : { ...one, kind: 'columns' as const, columns };
  });
};
