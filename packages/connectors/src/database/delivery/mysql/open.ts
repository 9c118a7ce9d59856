import type { Target } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { unfreeze } from '../../cutover/freeze-mysql.ts';
import { alterMysql } from '../../delta/source/when-unlocked.ts';
import { catalogColumns } from '../../mysql/catalog.ts';
import { skipNumbers } from '../../mysql/counters.ts';
import { ident } from '../../mysql/identifier.ts';
import { endSession } from '../../mysql/session.ts';
import { openNamed, type ResolveSecret } from '../../resolve-connection.ts';
import type { TargetPort } from '../cutover-port.ts';
import type { DeliveredPart } from '../port.ts';
import { cutoverPort, rowsBy } from './changes.ts';
import { describe, describeForDraft, nextNumber, unlessDenied } from './describe.ts';
import { layoutOf } from './insert-batch.ts';
import { inspect } from './inspect.ts';
import { countListed, type Delivery, deliveries, liveDeliveries } from './ledger.ts';
import { presentRows, readBack, untouchedRows } from './read-back.ts';
import { rehearse } from './rehearse.ts';
import { select, withoutDigest } from './rows.ts';
import { connect, isSameDatabase, lock, type Session, takeOver } from './session.ts';
import { smokeSession } from './smoke.ts';
import { obstacles, remove, undo } from './undo.ts';
import { mysqlCatalog } from './unmigrated.ts';
import { selectSql } from './values.ts';
import { tableNamed, write } from './write.ts';

type Place = Pick<Target, 'connection' | 'schema'>;

/** After an error the session may be inside a result or a transaction; dropping the connection ends both. */
const inSession = async <T>(
  { connection, schema }: Place,
  resolve: ResolveSecret,
  work: (session: Session) => Promise<T>,
  signal = new AbortController().signal,
): Promise<T> => {
  const session = await openNamed(connection, resolve, (url) => connect(url, schema, signal));
  try {
    const result = await work(session);
    await endSession(session.client);
    return result;
  } finally {
    session.client.destroy();
  }
};

const partOf = async (session: Session, delivery: Delivery): Promise<DeliveredPart> => ({
  ...delivery,
  rows: await countListed(session, delivery),
  untouched: () => untouchedRows(session, delivery),
  columns: delivery.columns.map(({ name }) => name),
  read: async function* () {
    for await (const { rows } of presentRows(session, delivery))
      yield rows.map((row) => withoutDigest(delivery, row));
  },
});

/** `inSecond` opens another session of the same database. */
const portOf = (
  session: Session,
  inSecond: <T>(work: (second: Session) => Promise<T>) => Promise<T>,
): TargetPort => ({
  tableNames: async () => (await session.query('SHOW TABLES')).map(([name]) => name ?? ''),
  describe: (tables) => describe(session, tables),
  inspect: (written, cutsOver) => inspect(session, written, cutsOver),
  isSameAs: (url, schema) => isSameDatabase(session, url, schema),
  count: (table) => unlessDenied(session.number(`SELECT COUNT(*) FROM ${ident(table)}`), 0),
  read: async function* (table, limit) {
    const { columns } = layoutOf(
      { ...table, catalog: await catalogColumns(session.client, session.database, table.name) },
      table.columns.map(({ name }) => name),
    );
    const fields = columns.slice(0, table.columns.length).map(selectSql);
    yield* select(session, fields, `${ident(table.name)}${limit ? ` LIMIT ${limit}` : ''}`);
  },
  rowsBy: (table, by, keys) => rowsBy(session, table, by, keys),
  delivered: async () =>
    Array.fromAsync(await liveDeliveries(session), (delivery) => partOf(session, delivery)),
  successor: async (run) =>
    (await deliveries(session)).find((one) => one.run === run && one.removedBy !== run)?.removedBy ??
    undefined,
  rehearse: async (table, parts, replaced) =>
    rehearse(session, tableNamed(await describe(session, [table]), table), parts, replaced),
  lock: (run) => lock(session, run),
  unfreeze: () => unfreeze(session.client, session.database),
  takeOver: (run) => takeOver(session, run),
  cutover: (run) => cutoverPort(session, run),
  catalog: () => mysqlCatalog(session),
  smokeSession: (alias) => smokeSession(session, alias),
  write: (run, parts) => inSecond((second) => write(session, run, parts, second)),
  advance: async (counter) => {
    const { table } = counter;
    const next = BigInt(counter.last) + 1n;
    const isBehind = async (): Promise<boolean> => BigInt(await nextNumber(session, table)) < next;
    if (!(await isBehind())) return;
    await skipNumbers(session.client, session.database, counter);
    if (await isBehind())
      await alterMysql(session.client, {
        table,
        sql: `ALTER TABLE ${ident(table)} AUTO_INCREMENT = ${next}`,
      });
  },
  readBack: async (run) => readBack(session, await liveDeliveries(session, [run])),
  obstacles: (runs) => obstacles(session, runs),
  replace: (runs, by) => remove(session, runs, by),
  undo: (run) => undo(session, run),
});

export const withMysqlTarget = <T>(
  target: Place,
  resolve: ResolveSecret,
  work: (port: TargetPort) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> =>
  inSession(
    target,
    resolve,
    (session) => work(portOf(session, (inner) => inSession(target, resolve, inner, signal))),
    signal,
  );

export const describeMysqlTarget = (target: Place, resolve: ResolveSecret): Promise<SchemaInfo> =>
  inSession(target, resolve, describeForDraft);
