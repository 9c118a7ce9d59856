/**
 * An at-least-once queue on a collection. A row is leased, then completed, retried or dead-lettered. An expired lease
 * makes it due again.
 */
import { randomUUID } from 'node:crypto';
import type { mongo } from 'mongoose';

type QueueRow = { _id: string; state: string; dueAt: number };

type AnyCollection<Row extends QueueRow> = mongo.Collection<Row>;

const dueRows = <Row extends QueueRow>(now: number, only: mongo.Filter<Row> = {}): mongo.Filter<Row> =>
  ({ ...only, state: 'queued', dueAt: { $lte: now } }) as mongo.Filter<Row>;

/** Returns those of `rows` that no other consumer has leased since they were read. */
const lease = async <Row extends QueueRow>(
  collection: AnyCollection<Row>,
  rows: mongo.WithId<Row>[],
  now: number,
  leaseMs: number,
): Promise<mongo.WithId<Row>[]> => {
  if (rows.length === 0) return [];
  const [ids, leaseId] = [byId<Row>({ $in: rows.map(({ _id }) => _id) }), randomUUID()];
  const $set = { dueAt: now + leaseMs, leaseId } as unknown as mongo.MatchKeysAndValues<Row>;
  const { modifiedCount } = await collection.updateMany(dueRows(now, ids), { $set });
  if (modifiedCount === rows.length) return rows;
  const leased: unknown[] = await collection.distinct('_id', { ...ids, leaseId });
  return rows.filter(({ _id }) => leased.includes(_id));
};

/** Leases up to `limit` due rows for `leaseMs`. Two consumers never hold the same row. */
export const leaseRows = async <Row extends QueueRow>(
  collection: AnyCollection<Row>,
  now: number,
  leaseMs: number,
  limit: number,
  only?: mongo.Filter<Row>,
): Promise<mongo.WithId<Row>[]> => {
  const oldest = await collection.find(dueRows(now, only)).sort({ dueAt: 1, _id: 1 }).limit(limit).toArray();
  const leased = await lease(collection, oldest, now, leaseMs);
  // Another consumer was faster, and more rows may be due.
  return leased.length === 0 && oldest.length > 0 ? leaseRows(collection, now, leaseMs, limit, only) : leased;
};

/** Each tenant's share of `limit`, in turns: everybody's first row, then everybody's second, and so on. */
const takeTurns = async <Row extends QueueRow>(
  collection: AnyCollection<Row>,
  due: mongo.Filter<Row>,
  limit: number,
  firstBy: Record<string, 1> = {},
): Promise<mongo.WithId<Row>[]> => {
  const waiting: unknown[] = await collection.distinct('tenant', due);
  // With more tenants than rows in a lease, none of them may always be left out.
  const first = Math.floor(Math.random() * waiting.length);
  const tenants = [...waiting.slice(first), ...waiting.slice(0, first)].slice(0, limit);
  const turns: mongo.WithId<Row>[][] = Array.from({ length: limit }, () => []);
  for (const tenant of tenants) {
    const rows = await collection
      .find({ ...due, tenant })
      .sort({ ...firstBy, dueAt: 1, _id: 1 })
      .limit(Math.floor(limit / tenants.length))
      .toArray();
    for (const [turn, row] of rows.entries()) turns[turn]?.push(row);
  }
  return turns.flat();
};

/**
 * As `leaseRows`, but the tenants take turns, so that one tenant's backlog does not delay another's row. The collection
 * needs an index on state, tenant, the fields of `firstBy`, dueAt and _id, which is the order of a tenant's rows.
 */
export const leaseRowsFairly = async <Row extends QueueRow & { tenant: string }>(
  collection: AnyCollection<Row>,
  now: number,
  leaseMs: number | ((row: mongo.WithId<Row>) => number),
  limit: number,
  order: { only?: mongo.Filter<Row>; firstBy?: Record<string, 1> } = {},
): Promise<mongo.WithId<Row>[]> => {
  const due = dueRows(now, order.only);
  const some = await collection.find(due).limit(2).toArray();
  // Usually at most one row is due, and there is nothing to order.
  const rows = some.length < 2 ? some : await takeTurns(collection, due, limit, order.firstBy);
  const byLength = Map.groupBy(rows, typeof leaseMs === 'number' ? () => leaseMs : leaseMs);
  const won = await Promise.all([...byLength].map(([ms, some]) => lease(collection, some, now, ms)));
  const leased = rows.filter((row) => won.some((some) => some.includes(row)));
  return leased.length === 0 && rows.length > 0
    ? leaseRowsFairly(collection, now, leaseMs, limit, order)
    : leased;
};

const byId = <Row extends QueueRow>(id: unknown): mongo.Filter<Row> => ({ _id: id }) as mongo.Filter<Row>;

/** Schedules a retry of the row, or dead-letters it. */
export const failRow = async <Row extends QueueRow>(
  collection: AnyCollection<Row>,
  id: string,
  failure: { error: string; retryAt: number; park: boolean },
): Promise<void> => {
  const set = {
    state: failure.park ? 'parked' : 'queued',
    dueAt: failure.retryAt,
    error: failure.error.slice(0, 2000),
  } as unknown as mongo.MatchKeysAndValues<Row>;
  await collection.updateOne(byId<Row>(id), {
    $set: set,
    $inc: { attempts: 1 } as unknown as mongo.OnlyFieldsOfType<Row, mongo.NumericType>,
  });
};
