import { lookupKey } from '@perennial/domain/migration/expression/lookup';
import type { Expression, TablePlan } from '@perennial/domain/migration/plan/rules';
import type { OpenRun } from '../run-context.ts';

const { signal } = new AbortController();

/** The first row of an entry's sheet that has each key, by `lookupKey`. Empty unless the key is made of a sheet's own columns. */
export const firstSheetRows = async (
  { plan, source }: OpenRun,
  { from: table, where, merge }: TablePlan,
  key: readonly Expression[],
): Promise<Map<string, number>> => {
  const rows = new Map<string, number>();
  const columns = key.flatMap((part) => ('from' in part && !part.from.startsWith('$') ? part.from : []));
  if (plan.source.kind !== 'files' || columns.length < key.length) return rows;
  const spec = {
    table,
    columns,
    key: [],
    ...(merge && { merge }),
    ...(where && { where, hasUserSql: true }),
  };
  for await (const batch of source.read(spec, {}, signal))
    batch.each((parts, index) => {
      const [text, row] = [lookupKey(parts.map(String)), batch.sheetRow?.(index)];
      if (row !== undefined && !rows.has(text)) rows.set(text, row);
    });
  return rows;
};
