import { type Json, listAt, setAt } from './bind.ts';

/** Gives the new rows of a list an unused id, such as `check-1`, so that nobody has to invent one. */
export const withIds = <Row extends { id?: unknown }>(rows: readonly Row[], prefix: string): Row[] => {
  const taken = new Set(rows.map(({ id }) => id));
  let n = 1;
  return rows.map((row) => {
    if (row.id !== undefined) return row;
    while (taken.has(`${prefix}-${n}`)) n += 1;
    taken.add(`${prefix}-${n}`);
    return { id: `${prefix}-${n}`, ...row };
  });
};

/** `prefixes` has the id prefix of each list, by its dotted path. */
export const withIdsAt = (file: Json, prefixes: Record<string, string>): Json =>
  Object.entries(prefixes).reduce((result, [name, prefix]) => {
    const rows = listAt(result, name);
    return rows.length === 0 ? result : setAt(result, name, withIds(rows, prefix));
  }, file);
