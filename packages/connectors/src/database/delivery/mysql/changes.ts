/** Changes after the first delivery: ours until the switch, and the users' from then on. */
import { hash } from 'node:crypto';
import { explained } from '@perennial/domain/delivery/migration/message';
import { CodedError } from '@perennial/messages/coded-error';
import { catalogColumns } from '../../mysql/catalog.ts';
import { ident } from '../../mysql/identifier.ts';
import { encodeLine } from '../../postgres/copy-text/encode.ts';
import { type CutoverPort, type Push, reachedFrom, type Write, type Writes } from '../cutover-port.ts';
import type { Batch, MirrorTable, Problem } from '../port.ts';
import { recordChanged } from './changed-rows.ts';
import { readTables } from './describe.ts';
import { gateMethods } from './gate.ts';
import { insertBatch, layoutOf } from './insert-batch.ts';
import { insertSql } from './insert-sql.ts';
import { type Delivery, liveDeliveries } from './ledger.ts';
import { readBack } from './read-back.ts';
import { orphans } from './references.ts';
import { exactly, type Layout, normalKey, rowKey, selectRows } from './rows.ts';
import type { Session } from './session.ts';
import { logTable, triggerMethods } from './triggers.ts';
import { tableNamed } from './write.ts';

const logPage = 900;

/** Under a collation, a key also finds a row that is spelled otherwise. That is another row to us. */
const rowsWithKeys = async (session: Session, layout: Layout, keys: Batch): Promise<Map<string, string>> => {
  const normal = normalKey(layout);
  const wanted = new Map(keys.map((key) => [normal(key), key]));
  const found = new Map<string, string>();
  for (const where of exactly(layout, keys))
    for await (const rows of selectRows(session, layout, where))
      for (const row of rows) {
        const key = wanted.get(normal(rowKey(layout, row)));
        if (key !== undefined) found.set(key, row);
      }
  return found;
};

const deleteRows = async (session: Session, delivery: Delivery, keys: Batch): Promise<void> => {
  const onlyKey = { ...delivery, columns: delivery.columns.slice(0, delivery.keys) };
  const stored = [...(await rowsWithKeys(session, onlyKey, keys)).values()];
  for (const where of exactly(delivery, stored))
    await session.query(`DELETE FROM ${ident(delivery.table)} WHERE ${where}`);
  await recordChanged(
    session,
    delivery,
    stored.map((key) => ({ key })),
    'migration',
  );
};

/** A changed row is deleted and inserted again, which fires no UPDATE trigger and, in this session, no cascade. */
const push = async (session: Session, run: string, { number, removed, added }: Push): Promise<Problem[]> => {
  const deliveries = await liveDeliveries(session, [run]);
  await session.query('BEGIN');
  const [gate] = await session.query('SELECT run, phase FROM perennial_gate WHERE id = 1 FOR UPDATE');
  if (gate?.[0] !== run || gate[1] !== 'loading') throw new CodedError(explained('deliver.outOfStep', {}));
  for await (const { table, keys } of removed) {
    const delivery = deliveries.find((one) => one.table === table);
    if (delivery) await deleteRows(session, delivery, keys);
  }
  const described = new Map<string, ReturnType<typeof readTables>>();
  for await (const { table: name, entry, rows } of added) {
    const delivery = deliveries.find((one) => one.table === name && one.entry === entry);
    if (!delivery) throw new CodedError(explained('deliver.outOfStep', {}));
    const { tables } = await described.getOrInsertComputed(name, () => readTables(session, [name]));
    const into = { session, table: tableNamed(tables, name), layout: delivery, isScattered: true };
    const { stored, problems } = await insertBatch(into, {
      rows,
      sql: insertSql(delivery, rows, session.offsetMinutes),
    });
    if (problems.length > 0) {
      await session.query('ROLLBACK');
      return problems;
    }
    await recordChanged(
      session,
      delivery,
      stored.map((row) => ({ key: rowKey(delivery, row), row })),
      'migration',
    );
  }
  await session.query(`UPDATE perennial_gate SET pushes = ${number} WHERE id = 1`);
  await session.query('COMMIT');
  return [];
};

const opOf = (text: string | null | undefined): Write['op'] =>
  text === 'put' || text === 'delete' || text === 'rekey' ? text : 'all';

/**
 * Entries are deleted by id, never by range, because they do not commit in that order. Only a join makes the server look each
 * one up. For `IN` it may scan the log, and the locks of a scan stop every user's write until the transaction ends.
 */
const deleteEntries = (ids: readonly (string | null | undefined)[]): string =>
  `DELETE ${logTable} FROM (${ids.map((id) => `SELECT ${id} AS id`).join(' UNION ALL ')}) AS page
   STRAIGHT_JOIN ${logTable} FORCE INDEX (PRIMARY) ON ${logTable}.id = page.id`;

async function* readLog({ query }: Session, then: 'keep' | 'delete'): AsyncGenerator<Write[]> {
  for (let after = '0'; ;) {
    const page = await query(
      `SELECT id, table_name, row_key, op FROM ${logTable} WHERE id > ${after} ORDER BY id LIMIT ${logPage}`,
    );
    if (page.length === 0) return;
    yield page.map(([, table, key, op]) => ({
      table: table ?? '',
      key: encodeLine(JSON.parse(key ?? '[]')).slice(0, -1),
      op: opOf(op),
    }));
    if (then === 'delete') await query(deleteEntries(page.map(([id]) => id)));
    after = page.at(-1)?.[0] ?? after;
  }
}

const inSnapshot = async <T>({ query }: Session, work: () => Promise<T>): Promise<T> => {
  await query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
  const result = await work();
  await query('COMMIT');
  return result;
};

/** Puts rows of this layout into the order of the mirror's columns. */
const asMirrored = (layout: Layout, { columns }: MirrorTable, rows: Iterable<string>): Batch => {
  const places = columns.map(({ name }) => layout.columns.findIndex((column) => column.name === name));
  return Array.from(rows, (row) => {
    const fields = row.split('\t');
    return places.map((place) => fields[place] ?? '\\N').join('\t');
  });
};

/** The rows whose columns `by` have one of these values. */
export const rowsBy = async (
  session: Session,
  table: MirrorTable,
  by: string[],
  keys: Batch,
): Promise<Batch> => {
  const described = tableNamed((await readTables(session, [table.name])).tables, table.name);
  const layout = layoutOf({ ...described, key: by }, by);
  return asMirrored(layout, table, (await rowsWithKeys(session, layout, keys)).values());
};

const writesOf = (session: Session, deliveries: readonly Delivery[]): Writes => ({
  log: () => readLog(session, 'delete'),
  async take(table, keys, unlisted) {
    const delivery = deliveries.find((one) => one.table === table.name);
    if (!delivery) return rowsBy(session, table, table.key, keys);
    const found = await rowsWithKeys(session, delivery, keys);
    const changed = keys
      .filter((key) => !unlisted.has(key))
      .map((key) => {
        const row = found.get(key);
        return { key: row === undefined ? key : rowKey(delivery, row), row };
      });
    await recordChanged(session, delivery, changed, 'user');
    return asMirrored(delivery, table, found.values());
  },
});

export const cutoverPort = (session: Session, run: string): CutoverPort => {
  const { query, client, database } = session;
  const gates = gateMethods(session, run);
  return {
    ...gates,
    ...triggerMethods(session, run),
    logged: async () => (await query(`SELECT DISTINCT table_name FROM ${logTable}`)).flat().map(String),
    forgetLog: async () => void (await query(`DELETE FROM ${logTable}`)),
    push: (changes) => push(session, run, changes),
    withWrites: (work) =>
      inSnapshot(session, async () => work(writesOf(session, await liveDeliveries(session, [run])))),
    readBack: () =>
      inSnapshot(session, async () => {
        const gate = await gates.gate();
        const [logged, unsure] = [new Map<string, string[]>(), new Set<string>()];
        for await (const writes of gate?.phase === 'switched' ? readLog(session, 'keep') : [])
          for (const { table, key, op } of writes) {
            logged.getOrInsert(table, []).push(key);
            if (op === 'all') unsure.add(table);
            if (op !== 'put') for (const child of reachedFrom(gate?.cascades ?? [], table)) unsure.add(child);
          }
        return {
          tables: await readBack(session, await liveDeliveries(session, [run]), { logged }),
          unsure: [...unsure],
        };
      }),
    async definitions(tables) {
      const columns = Map.groupBy(await catalogColumns(client, database, tables), ({ table }) => table);
      return Object.fromEntries(
        tables.map((table) => [table, hash('sha256', JSON.stringify(columns.get(table) ?? []))]),
      );
    },
    async orphans(references) {
      if (references.length === 0) return [];
      const { tables } = await readTables(
        session,
        references.flatMap(({ child, table }) => [child, table]),
      );
      const checked = tables.map((table) => ({
        ...table,
        foreignKeys: references.filter(({ child }) => child === table.name),
      }));
      return orphans(session, checked, await liveDeliveries(session, [run]));
    },
  };
};
