/** After the switch: brings the users' writes into the mirror, from where reverse replication takes them to the old system. */

import type pg from 'pg';
import { passFreeze } from '../cutover/freeze.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { rowsFromBefore } from '../mapping/ownership.ts';
import { identList, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { isRefusal } from '../target/run-ddl.ts';
import type { TargetPort } from './cutover-port.ts';
import { type Cascade, type Gate, reachedFrom, type Write, type Writes } from './cutover-port.ts';
import { pagesOf, pullingSetting, takeOverMirror } from './live.ts';
import { enforcedKeys, fill, isUnfit } from './mirror.ts';
import { type LivePart, mirrorState } from './mirror-state.ts';
import type { Batch, MirrorTable } from './port.ts';
import { deliveredField } from './staged-rows.ts';
import { sameKey, type Touched, TouchedRows } from './touched-rows.ts';

type Pull = {
  client: pg.Client;
  writes: Writes;
  touched: TouchedRows;
  /** The followed tables. */
  tables: ReadonlyMap<string, MirrorTable>;
  partsOf: (table: string) => LivePart[];
  cascades: readonly Cascade[];
  /** Whether the mirror knows exactly which rows a deletion reaches through this key. */
  isTraceable: (cascade: Cascade) => boolean;
};

/** A value that the mirror cannot hold, such as a zero date, and that therefore does not reach the old system as it is. */
export type Unfit = { table: string; key: string; column: string };

export const unfitValues = async (client: pg.Client): Promise<Unfit[]> =>
  (await textRows(client, 'SELECT DISTINCT ON (table_name) * FROM live.unfit')).map(
    ([table, key, column]) => ({
      table: table ?? '',
      key: key?.replaceAll('\t', '/') ?? '',
      column: column ?? '',
    }),
  );

const noteUnfit = async (client: pg.Client, found: readonly Unfit[]): Promise<void> => {
  for (const { table, key, column } of found)
    await client.query('INSERT INTO live.unfit VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
      table,
      key.replaceAll('\0', ''),
      column,
    ]);
};

/** The first of the columns `checked` whose value does not fit. `order` names the row's fields. */
const unfitColumn = (
  table: MirrorTable,
  order: readonly string[],
  row: string,
  checked = order,
): string | undefined => {
  const fields = row.split('\t');
  return table.columns.find(
    (column) => checked.includes(column.name) && isUnfit(column, fields[order.indexOf(column.name)] ?? ''),
  )?.name;
};

const addLogged = async (
  { client, touched }: Pull,
  table: MirrorTable,
  writes: readonly Write[],
): Promise<void> => {
  const fit: { key: string; isGone: boolean }[] = [];
  for (const { key, op } of writes.filter((write) => write.op !== 'all')) {
    const column = unfitColumn(table, table.key, key);
    if (column) await noteUnfit(client, [{ table: table.name, key, column }]);
    else fit.push({ key, isGone: op === 'delete' });
  }
  if (fit.length > 0) await touched.addLogged(table, fit);
};

/** The tables that a write may have changed in rows that cannot be told. */
const untraceable = ({ cascades, isTraceable }: Pull, table: string, op: Write['op']): string[] => {
  const reached = reachedFrom(cascades, table);
  if (op === 'all') return [table, ...reached];
  const hidden = cascades.filter((one) =>
    op === 'rekey'
      ? one.table === table && one.onUpdate
      : op === 'delete' &&
        (one.table === table || reached.has(one.table)) &&
        one.onDelete &&
        !isTraceable(one),
  );
  return hidden.flatMap(({ child }) => [child, ...reachedFrom(cascades, child)]);
};

/** Returns the tables that have to be compared in full. */
const readLog = async (pull: Pull): Promise<string[]> => {
  const kinds = new Map<string, Set<Write['op']>>();
  for await (const page of pull.writes.log())
    for (const [name, writes] of Map.groupBy(page, ({ table }) => table)) {
      for (const { op } of writes) kinds.getOrInsert(name, new Set()).add(op);
      const table = pull.tables.get(name);
      if (table) await addLogged(pull, table, writes);
    }
  return [...kinds].flatMap(([table, ops]) => [...ops].flatMap((op) => untraceable(pull, table, op)));
};

const keepRows = async (
  { client, partsOf }: Pull,
  { table, rows: into }: Touched,
  keys: Batch,
  rows: Batch,
): Promise<void> => {
  const order = table.columns.map(({ name }) => name);
  const mapped = partsOf(table.name).flatMap((part) => part.mapped);
  await fill(client, into, table, order, [rows]);
  await client.query('DELETE FROM live.unfit WHERE table_name = $1 AND row_key = ANY ($2)', [
    table.name,
    keys,
  ]);
  const unfit = rows.flatMap((row): Unfit[] => {
    const column = unfitColumn(table, order, row, mapped);
    const key = (): string => table.key.map((name) => row.split('\t')[order.indexOf(name)]).join('\t');
    return column ? [{ table: table.name, key: key(), column }] : [];
  });
  await noteUnfit(client, unfit);
};

/** Reads the rows of the keys that were not read yet. The installer's rows never enter the ledger. */
const readRows = async (pull: Pull, touched: Touched): Promise<void> => {
  const { client, writes } = pull;
  const { table, keys, rows } = touched;
  const shared = pull.partsOf(table.name)[0]?.shared;
  const sql = `SELECT ${shared ? rowsFromBefore(shared) : false}, ${table.key.map((name) => deliveredField(table, name))}
    FROM ${keys} t WHERE NOT perennial_read`;
  for await (const page of pagesOf(client, sql)) {
    const wanted = page.map((line) => line.slice(2));
    const unlisted = new Set(wanted.filter((_, i) => page[i]?.startsWith('t')));
    await keepRows(pull, touched, wanted, await writes.take(table, wanted, unlisted));
  }
  await client.query(
    `UPDATE ${keys} k SET perennial_read = true WHERE NOT perennial_read;
     UPDATE ${keys} k SET perennial_gone = true WHERE NOT perennial_gone AND NOT EXISTS (SELECT FROM ${rows} r WHERE ${sameKey(table.key, 'r', 'k')})`,
  );
};

const readWithCascades = async (pull: Pull): Promise<void> => {
  for (let news = 1; news > 0;) {
    for (const touched of pull.touched.tables.values()) await readRows(pull, touched);
    news = 0;
    for (const cascade of pull.cascades.filter((one) => one.onDelete && pull.isTraceable(one))) {
      const child = pull.tables.get(cascade.child);
      if (child) news += await pull.touched.addChildren(cascade, child);
    }
  }
};

/** The target has accepted these rows. If the mirror's copy of a constraint is stricter, as under a collation, that copy goes. */
const replaceRows = async (client: pg.Client, all: readonly Touched[]): Promise<void> => {
  const statements = all.map(({ table, keys, rows }) => {
    const [own, columns] = [
      qualified('public', table.name),
      identList(table.columns.map(({ name }) => name)),
    ];
    return `DELETE FROM ${own} t USING ${keys} k WHERE ${sameKey(table.key, 't', 'k')};
      INSERT INTO ${own} (${columns}) SELECT ${columns} FROM ${rows}; DROP TABLE ${keys}, ${rows};`;
  });
  for (;;)
    try {
      await client.query(
        `SAVEPOINT pull; SET CONSTRAINTS ALL DEFERRED; ${statements.join('\n')} SET CONSTRAINTS ALL IMMEDIATE`,
      );
      return;
    } catch (error) {
      if (!isRefusal(error) || !error.constraint || !error.table) throw error;
      const relation = qualified('public', error.table);
      await client.query(
        `ROLLBACK TO pull; ALTER TABLE ${relation} DROP CONSTRAINT ${identList([error.constraint])}`,
      );
      await client.query(
        'DELETE FROM perennial.ddl_constraint WHERE to_regclass(relation) = $1::regclass AND name = $2',
        [relation, error.constraint],
      );
    }
};

/** The mirror commits before the log forgets, so it can be repeated after any interruption. `compared` tables are read in full. */
export const pullWrites = async (
  client: pg.Client,
  port: TargetPort,
  gate: Gate,
  compared: readonly string[] = [],
): Promise<void> => {
  await takeOverMirror(client);
  await passFreeze(client);
  const { tables: all, parts = [] } = await mirrorState(client);
  const tables = new Map(
    all.flatMap((table) => (gate.followed.includes(table.name) ? [[table.name, table] as const] : [])),
  );
  const isEnforced = await enforcedKeys(client);
  await port.cutover(gate.run).withWrites((writes) =>
    inTransaction(client, async () => {
      await client.query(`SET LOCAL ${pullingSetting} = on`);
      const pull: Pull = {
        client,
        writes,
        touched: new TouchedRows(client),
        tables,
        partsOf: (table) => parts.filter((part) => part.table === table),
        cascades: gate.cascades,
        isTraceable: (cascade) => tables.has(cascade.table) && isEnforced(cascade),
      };
      for (const name of new Set([...compared, ...(await readLog(pull))])) {
        const table = tables.get(name);
        if (table) await pull.touched.addDiffering(port, table, pull.partsOf(name));
      }
      await readWithCascades(pull);
      await replaceRows(client, [...pull.touched.tables.values()]);
    }),
  );
};
