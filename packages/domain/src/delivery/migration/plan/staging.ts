import type { Plan, TablePlan } from './rules.ts';
import { isFileSource } from './source-kind.ts';

type Parts = Pick<Plan, 'source'> & Partial<Pick<Plan, 'tables' | 'queries' | 'verify' | 'staging'>>;

/** `table` is set for a `where`. */
type FileSql = { path: string; sql: string; table?: TablePlan };

/** The SQL that a plan runs on files, which only a staging server can do. */
export const sqlOnFiles = ({ source, tables = [], queries = [], verify }: Parts): FileSql[] => {
  if (!isFileSource(source)) return [];
  return [
    ...tables.flatMap((table, i) =>
      table.where ? [{ path: `/tables/${i}/where`, sql: table.where, table }] : [],
    ),
    ...queries.flatMap((query, i) => ('sql' in query ? [{ path: `/queries/${i}`, sql: query.sql }] : [])),
    ...(['totals', 'invariants'] as const).flatMap((list) =>
      (verify?.[list] ?? []).flatMap(({ source: sql }, i) =>
        typeof sql === 'string' ? [{ path: `/verify/${list}/${i}/source`, sql }] : [],
      ),
    ),
  ];
};

/** The `staging` to add to a plan that runs SQL on files without one. */
export const missingStaging = (plan: Parts): Pick<Plan, 'staging'> =>
  !plan.staging && sqlOnFiles(plan).length > 0 ? { staging: { connection: 'built-in' } } : {};
