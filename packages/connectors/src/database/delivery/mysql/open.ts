import type { Target } from '@perennial/domain/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/migration/schema-info/rules';
import { catalogColumns } from '../../mysql/catalog.ts';
import { ident } from '../../mysql/identifier.ts';
import { endSession } from '../../mysql/session.ts';
import { openNamed, type ResolveSecret } from '../../resolve-connection.ts';
import type { DeliveredPart, DeliveryPort } from '../port.ts';
import { describe, describeForDraft, nextNumber, unlessDenied } from './describe.ts';
import { inspect } from './inspect.ts';
import { type Delivery, deliveries, liveDeliveries } from './ledger.ts';
import { presentRows, readBack } from './read-back.ts';
import { rehearse } from './rehearse.ts';
import { select, withoutDigest } from './rows.ts';
import { connect, lock, type Session } from './session.ts';
import { obstacles, remove, undo } from './undo.ts';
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

const partOf = (session: Session, delivery: Delivery): DeliveredPart => ({
  ...delivery,
  columns: delivery.columns.map(({ name }) => name),
  read: async function* () {
    for await (const { rows } of presentRows(session, delivery))
      yield rows.map((row) => withoutDigest(delivery, row));
  },
});

const portOf = (session: Session): DeliveryPort => ({
  tableNames: async () => (await session.query('SHOW TABLES')).map(([name]) => name ?? ''),
  describe: (tables) => describe(session, tables),
  inspect: (written) => inspect(session, written),
  count: (table) => unlessDenied(session.number(`SELECT COUNT(*) FROM ${ident(table)}`), 0),
  read: async function* (table, limit) {
    const columns = await catalogColumns(session.client, session.database, table);
    yield* select(session, columns.map(selectSql), `${ident(table)}${limit ? ` LIMIT ${limit}` : ''}`);
  },
  delivered: async () => (await liveDeliveries(session)).map((delivery) => partOf(session, delivery)),
  successor: async (run) =>
    (await deliveries(session)).find((one) => one.run === run && one.removedBy !== run)?.removedBy ??
    undefined,
  rehearse: async (table, parts, replaced) =>
    rehearse(session, tableNamed(await describe(session, [table]), table), parts, replaced),
  lock: (run) => lock(session, run),
  write: (run, parts) => write(session, run, parts),
  advance: async (table, next) => {
    if (next > BigInt(await nextNumber(session, table)))
      await session.query(`ALTER TABLE ${ident(table)} AUTO_INCREMENT = ${next}`);
  },
  readBack: async (run) => readBack(session, await liveDeliveries(session, [run])),
  obstacles: (runs) => obstacles(session, runs),
  replace: (runs, by) => remove(session, runs, by),
  undo: (run) => undo(session, run),
});

export const withMysqlTarget = <T>(
  target: Place,
  resolve: ResolveSecret,
  work: (port: DeliveryPort) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> => inSession(target, resolve, (session) => work(portOf(session)), signal);

export const describeMysqlTarget = (target: Place, resolve: ResolveSecret): Promise<SchemaInfo> =>
  inSession(target, resolve, describeForDraft);
