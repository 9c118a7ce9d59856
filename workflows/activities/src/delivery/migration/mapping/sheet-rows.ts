import type { ReadSpec } from '@perennial/connectors/database/ports';
import { lookupKey } from '@perennial/domain/delivery/migration/expression/lookup';
import type { Expression, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import type { OpenRun } from '../run-context.ts';

const { signal } = new AbortController();

/** Undefined unless the key is made of source columns as they are. */
export const plainColumns = (key: readonly Expression[]): string[] | undefined => {
  const columns = key.flatMap((part) => ('from' in part && !part.from.startsWith('$') ? part.from : []));
  return columns.length === key.length ? columns : undefined;
};

/** The first row of a sheet that has each value of `columns`, by `lookupKey`. Empty for any other source. */
export const firstSheetRows = async (
  { plan, source }: OpenRun,
  { from: table, where, merge }: Pick<TablePlan, 'from' | 'where' | 'merge'>,
  columns: readonly string[] | undefined,
): Promise<Map<string, number>> => {
  const rows = new Map<string, number>();
  if (plan.source.kind !== 'files' || !columns) return rows;
  const spec: ReadSpec = {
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
