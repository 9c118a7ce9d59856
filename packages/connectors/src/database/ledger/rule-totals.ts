import type { RuleCount } from '@perennial/domain/delivery/migration/report/rules';
import type pg from 'pg';
import type { ChunkRange } from '../ports.ts';
import { textRows } from '../postgres/session.ts';
import { keyListOf } from './key-list.ts';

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

/** The keys of the first chunk in which the rule changed a value. Undefined if only later changes were affected. */
export const firstRangeOf = async (
  client: pg.Client,
  { run, name, rule, column }: Record<'run' | 'name' | 'rule' | 'column', string>,
): Promise<ChunkRange | undefined> => {
  const [row] = await textRows(
    client,
    `SELECT after, up_to FROM perennial.chunk WHERE run = $1 AND name = $2 AND no = (
       SELECT min(chunk) FROM perennial.rule_count WHERE run = $1 AND name = $2 AND rule = $3 AND column_name = $4 AND fixed > 0 AND chunk > 0)`,
    [run, name, rule, column],
  );
  return row && { after: keyListOf(row[0]), upTo: keyListOf(row[1]) };
};
