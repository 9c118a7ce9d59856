/** Lists post-cutover writes with their values, for manual transfer to the old system. */

import { copyRowsBy } from '@perennial/connectors/database/delivery/live';
import { mirrorState } from '@perennial/connectors/database/delivery/mirror-state';
import {
  listLaterWrites,
  type LaterWrite as Noted,
} from '@perennial/connectors/database/delta/reverse/later-writes';
import type { FollowedTable } from '@perennial/connectors/database/delta/reverse/reverse-table';
import { wholeRowOf } from '@perennial/connectors/database/delta/source/whole-row';
import { rowsWith, shapeOf } from '@perennial/connectors/database/delta/target-rows';
import { hasLedgerTable } from '@perennial/connectors/database/ledger/has-table';
import type { Jobs, LaterWrite } from '@perennial/domain/delivery/migration/job/rules';
import { withPort } from '../migration/delivery/mirror.ts';
import { infoOf } from '../migration/open-table.ts';
import { listedTables } from '../migration/reverse-plan.ts';
import type { OpenRun } from '../migration/run-context.ts';

type List = Jobs['list-later-writes'];
type Row = Record<string, string | null>;

const named = (columns: readonly string[], values: readonly (string | null)[]): Row =>
  Object.fromEntries(columns.map((column, i) => [column, values[i] ?? null]));

/** A MySQL target's rows are read there: its mirror lags behind, and is emptied when the run ends. Returns the schema that has them. */
const copyFromMysql = async (
  run: OpenRun,
  { table: name, key }: FollowedTable['main'],
  keys: readonly (readonly string[])[],
): Promise<string> => {
  const table = (await mirrorState(run.target)).tables.find((one) => one.name === name);
  if (!table) return run.schema;
  await withPort(run, (port) => copyRowsBy(run.target, port, table, { by: [...key], keys }));
  return 'pg_temp';
};

/** By the JSON of their keys. */
const rowsNow = async (
  run: OpenRun,
  { main }: FollowedTable,
  writes: readonly Noted[],
): Promise<Map<string, Row>> => {
  const { tables } = await run.targetInfo();
  const columns = infoOf(tables, main.table, 'target').columns.map(({ name }) => name);
  const shape = await shapeOf(run.target, run.schema, main.table);
  const keys = writes.map(({ key }) => key).filter((key) => key.length > 0);
  const schema = run.plan.target.kind === 'mysql' ? await copyFromMysql(run, main, keys) : run.schema;
  const rows = await rowsWith(run.target, { schema, table: main.table, columns, by: main.key, shape }, keys);
  return new Map(
    rows.map((values) => {
      const row = named(columns, values);
      return [JSON.stringify(main.key.map((column) => row[column])), row];
    }),
  );
};

type DescribeWrite = (write: Noted) => Pick<LaterWrite, 'key' | 'row'>;

const asTheyAre = async (
  run: OpenRun,
  of: FollowedTable,
  writes: readonly Noted[],
): Promise<DescribeWrite> => {
  const rows = await rowsNow(run, of, writes);
  return ({ key }) => ({
    key: Object.fromEntries(key.map((value, i) => [of.main.key[i] ?? '', value])),
    row: rows.get(JSON.stringify(key)) ?? null,
  });
};

/** A row without a key is named by all its values. */
const asNoted: DescribeWrite = ({ places: [note] }) => {
  if (note === undefined) return { key: {}, row: null };
  const { op, values } = wholeRowOf(note);
  return { key: values, row: op === 'insert' ? values : null };
};

export const laterWritesOf = async (run: OpenRun, query: List['asks']['query']): Promise<List['answers']> => {
  if (!(await hasLedgerTable(run.target, 'later_write'))) return { writes: [] };
  const { table, state = 'open', after, limit } = query;
  const found = await listLaterWrites(run.target, {
    run: run.run,
    state,
    limit: limit + 1,
    ...(table === undefined ? {} : { name: table }),
    ...(after === undefined ? {} : { after: { name: after.table, key: after.key } }),
  });
  const noted = found.slice(0, limit);
  const { tables } = await run.targetInfo();
  const followed = run.plan.tables.flatMap((one) => listedTables(run.plan, one, tables));
  const writes: LaterWrite[] = [];
  for (const [name, some] of Map.groupBy(noted, (one) => one.name)) {
    const of = followed.find((one) => one.name === name);
    if (of === undefined) throw new Error(`${name} was followed, and the plan does not know it`);
    const tell = of.main.key.length === 0 ? asNoted : await asTheyAre(run, of, some);
    for (const one of some)
      writes.push({
        table: name,
        state: one.state,
        reasons: [...one.reasons],
        notedAt: one.notedAt,
        ...tell(one),
      });
  }
  const last = noted.at(-1);
  return {
    writes,
    ...(last && found.length > limit ? { next: { table: last.name, key: [...last.key] } } : {}),
  };
};
