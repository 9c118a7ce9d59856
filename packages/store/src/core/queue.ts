/**
 * An at-least-once queue on a collection. A row is leased, then completed, retried or dead-lettered. An expired lease
 * makes it due again.
 */
import type { mongo } from 'mongoose';
import type { Session, Transact } from './transaction.ts';

type QueueRow = { _id: string; state: string; dueAt: number };

type AnyCollection<Row extends QueueRow> = mongo.Collection<Row>;

const oldest = <Row extends QueueRow>(
  collection: AnyCollection<Row>,
  session: Session,
  filter: mongo.Filter<Row>,
  limit: number,
  firstBy: Record<string, 1> = {},
): Promise<mongo.WithId<Row>[]> =>
  collection
    .find(filter, { session })
    .sort({ ...firstBy, dueAt: 1, _id: 1 })
    .limit(limit)
    .toArray();

const postpone = async <Row extends QueueRow>(
  collection: AnyCollection<Row>,
  session: Session,
  rows: mongo.WithId<Row>[],
  dueAt: number,
): Promise<mongo.WithId<Row>[]> => {
  const update = { $set: { dueAt } as mongo.MatchKeysAndValues<Row> };
  if (rows.length > 0)
    await collection.updateMany(byId<Row>({ $in: rows.map(({ _id }) => _id) }), update, { session });
  return rows;
};

/** Leases up to `limit` due rows for `leaseMs`. Two consumers never hold the same row. */
export const leaseRows = async <Row extends QueueRow>(
  collection: AnyCollection<Row>,
  transact: Transact,
  now: number,
  leaseMs: number,
  limit: number,
  only: mongo.Filter<Row> = {},
): Promise<mongo.WithId<Row>[]> => {
  // Checks without a transaction first, because the queue is usually empty.
  const due = { ...only, state: 'queued', dueAt: { $lte: now } } as mongo.Filter<Row>;
  if (!(await collection.findOne(due))) return [];
  return transact(async (session) => {
    return postpone(collection, session, await oldest(collection, session, due, limit), now + leaseMs);
  });
};

/**
 * As `leaseRows`, but the tenants take turns, so that one tenant's backlog does not delay another's row. The collection
 * needs an index on state, tenant, the fields of `firstBy`, dueAt and _id, which is the order of a tenant's rows.
 */
export const leaseRowsFairly = async <Row extends QueueRow & { tenant: string }>(
  collection: AnyCollection<Row>,
  transact: Transact,
  now: number,
  leaseMs: number,
  limit: number,
  { only, firstBy }: { only?: mongo.Filter<Row>; firstBy?: Record<string, 1> } = {},
): Promise<mongo.WithId<Row>[]> => {
  const due = { ...only, state: 'queued', dueAt: { $lte: now } } as mongo.Filter<Row>;
  const waiting: unknown[] = await collection.distinct('tenant', due);
  if (waiting.length === 0) return [];
  // With more tenants than rows in a lease, none of them may always be left out.
  const first = Math.floor(Math.random() * waiting.length);
  const tenants = [...waiting.slice(first), ...waiting.slice(0, first)].slice(0, limit);
  const share = Math.floor(limit / tenants.length);
  return transact(async (session) => {
    const turns: mongo.WithId<Row>[][] = Array.from({ length: share }, () => []);
    for (const tenant of tenants)
      for (const [turn, row] of (
        await oldest(collection, session, { ...due, tenant }, share, firstBy)
      ).entries())
        turns[turn]?.push(row);
    return postpone(collection, session, turns.flat(), now + leaseMs);
  });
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
