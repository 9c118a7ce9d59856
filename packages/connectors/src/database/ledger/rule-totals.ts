import type { RuleCount } from '@perennial/domain/migration/report/rules';
import type pg from 'pg';
import { textRows } from '../postgres/session.ts';

/** What each rule did at each column, over all chunks; rules that had nothing to do are not there. */
export const ruleTotals = async (
  client: pg.Client,
  run: string,
): Promise<(RuleCount & { name: string })[]> => {
  const rows = await textRows(
    client,
    `SELECT name, rule, column_name, sum(fixed), sum(warned), sum(rejected) FROM perennial.rule_count
     WHERE run = $1 GROUP BY 1, 2, 3 HAVING sum(fixed + warned + rejected) > 0 ORDER BY name, rule COLLATE "C", column_name COLLATE "C"`,
    [run],
  );
  return rows.map(([name, rule, column, fixed, warned, rejected]) => ({
    name: name ?? '',
    rule: rule ?? '',
    column: column ?? '',
    fixed: Number(fixed),
    warned: Number(warned),
    rejected: Number(rejected),
  }));
};
