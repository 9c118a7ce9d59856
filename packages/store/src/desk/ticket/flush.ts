import type { RecordIdentity } from '@perennial/domain/platform/flow/identity/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import { type News, takeBreaches } from '../../contracts/credit/take-breaches.ts';
import { changesUse, followAll } from '../../contracts/entitlement/settle.ts';
import { batchedWrites, inRounds } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { isOutage } from '../../core/outage.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { indexArchived } from '../../platform/archive-index/write.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { type Heads, headId, readHeads } from '../../platform/audit/heads.ts';
import { recordCommands } from '../../platform/flow/applied-commands.ts';
import {
  requireContiguous,
  requireSameRecord,
  requireStored,
  withLaterRevision,
} from '../../platform/flow/conflicts.ts';
import { startKey } from '../../platform/start/row.ts';
import { removeSentDrafts } from '../reply-draft/remove-sent.ts';
import { entriesOf, streamOf } from './audit-entry.ts';
import { type Plan, planEffects, writeEffects } from './effects.ts';
import type { FlushCache, LastWrite } from './flush-cache.ts';
import type { TicketFlush } from './port.ts';
import { positionAt } from './position.ts';
import { restamp } from './restamp.ts';
import { rowOf, type TicketRow } from './row.ts';
import type { TicketDeps } from './ticket-deps.ts';
import { newEventRowOf } from './write-events.ts';

type PlannedFlush = TicketFlush & { plan: Plan };
type Outcome = { written: number; stale: boolean; row: TicketRow; left?: LastWrite };
type Seen = RecordIdentity & { rev: number; seq: number; archived: boolean };

/** The rows no longer match this process's cache. */
class Outdated extends Error {}

/** Only the fields needed for comparison. The record is large and is replaced whole. */
const version = { _id: 1, rev: 1, openedAt: 1, customer: 1, seq: '$record.seq' } as const;
type Version = Omit<Seen, 'archived'> & { _id: string };

/** Reads the tickets' stored versions, falling back to the archive. */
const readSeen = async (
  { rows }: StoreContext,
  session: Session,
  ids: string[],
): Promise<Map<string, Seen>> => {
  const versionsIn = (collection: mongo.Collection<TicketRow>, of: string[]) =>
    collection
      .find({ _id: { $in: of } }, { session })
      .project<Version>(version)
      .toArray();
  const open = await versionsIn(rows.tickets, ids);
  const seen = new Map<string, Seen>(open.map((row) => [row._id, { ...row, archived: false }]));
  const rest = ids.filter((id) => !seen.has(id));
  if (rest.length === 0) return seen;
  for (const row of await versionsIn(rows.archive, rest)) seen.set(row._id, { ...row, archived: true });
  return seen;
};

/** The read model only moves forward. The same revision is rewritten only if dropped or being archived. */
const isStale = (seen: Seen | undefined, row: TicketRow, archive: boolean): boolean =>
  seen !== undefined &&
  (seen.archived || seen.seq > row.record.seq || seen.rev > row.rev || (seen.rev === row.rev && !archive));

/** `openRev`: the version of the open row that is replaced, if there is one. */
type Change = { row: TicketRow; archive: boolean; openRev: number | undefined };

const writeRows = async ({ rows }: StoreContext, session: Session, changes: Change[]): Promise<void> => {
  const archived = changes.filter((c) => c.archive);
  const writes = changes.flatMap(({ row, archive, openRev }): mongo.AnyBulkWriteOperation<TicketRow>[] => {
    if (openRev === undefined) return archive ? [] : [{ insertOne: { document: row } }];
    // The version may come from memory, and the store may have been restored since: the filter verifies it.
    const filter = { _id: row._id, rev: openRev, openedAt: row.openedAt, customer: row.customer };
    return [archive ? { deleteOne: { filter } } : { replaceOne: { filter, replacement: row } }];
  });
  if (writes.length > 0) {
    const { matchedCount, deletedCount, insertedCount } = await rows.tickets.bulkWrite(writes, { session });
    if (matchedCount + deletedCount + insertedCount < writes.length)
      throw new Outdated('a ticket is not where it was written last');
  }
  if (archived.length === 0) return;
  const tickets = archived.map((c) => c.row);
  await rows.archive.insertMany(tickets, { session });
  await indexArchived(rows, session, tickets);
};

const flushKey = ({ record: { tenant, no } }: TicketFlush): string => tenantKey(tenant, no);

/** A stream has no gaps, so all numbers up to its head are used. */
const missingOf = (heads: Heads, flush: TicketFlush) => {
  const reached = heads.get(headId(streamOf(flush)))?.seq ?? 0;
  if (flush.contiguous) requireContiguous(flush.workflowId, reached, flush);
  return flush.events.filter((e) => e.seq > reached);
};

const stepOf = ({ flush: { record, workflowId, runId }, missing }: News, now: number) => {
  const { actor, requestId } = missing.at(-1) ?? {};
  const since = missing.findLast((event) => changesUse([event], record))?.at ?? now;
  return {
    record,
    cause: {
      since,
      at: new Date(now).toISOString(),
      actor: { id: actor?.id ?? systemActor.id, kind: actor?.kind ?? systemActor.kind },
      cause: { workflowId, runId, ...(requestId === undefined ? {} : { requestId }) },
    },
  };
};

/** Applies the events to the contract: entitlements consumed or released, and service credits for breaches. */
const followContract = async (
  store: StoreContext,
  session: Session,
  news: News[],
  deps: TicketDeps,
): Promise<Entry[]> => {
  const steps = news
    .filter(({ missing, flush }) => changesUse(missing, flush.record))
    .map((one) => stepOf(one, store.now()));
  return [
    ...(await followAll(store, session, steps, deps)),
    ...(await takeBreaches(store, session, news, deps.contractOf)),
  ];
};

/** The tickets' stored state, from the previous flush's cache or else from the store. */
const readState = async (
  store: StoreContext,
  session: Session,
  flushes: TicketFlush[],
  memory: FlushCache,
) => {
  const remembered = flushes.map((flush) => ({ flush, last: memory.take(flush) }));
  const unknown = remembered.flatMap(({ flush, last }) => (last ? [] : [flush]));
  const seen: Map<string, Seen> =
    unknown.length === 0 ? new Map() : await readSeen(store, session, unknown.map(flushKey));
  const heads: Heads =
    unknown.length === 0 ? new Map() : await readHeads(store.rows, session, unknown.map(streamOf));
  for (const { flush, last } of remembered) {
    if (!last) continue;
    const { openedAt, customer } = flush.record;
    seen.set(flushKey(flush), { openedAt, customer, rev: last.rev, seq: last.seq, archived: false });
    heads.set(headId(streamOf(flush)), { seq: last.seq, hash: last.hash });
  }
  return { seen, heads };
};

/** Flushes of different tickets in one transaction: one commit reaches the disk for all of them. */
const writeAll = (
  store: StoreContext,
  flushes: PlannedFlush[],
  deps: TicketDeps & { memory: FlushCache },
  budgetMs?: number,
): Promise<Outcome[]> =>
  store.transact(async (session) => {
    const { rows, now } = store;
    const { seen, heads } = await readState(store, session, flushes, deps.memory);
    const done = flushes.map((given) => {
      const old = seen.get(flushKey(given));
      const flush = { ...given, record: withLaterRevision(given.record, old) };
      const row = rowOf(flush.record, positionAt(now()));
      requireSameRecord(flush.workflowId, old, row);
      const missing = missingOf(heads, flush);
      const openRev = old?.archived === false ? old.rev : undefined;
      return { flush, row, openRev, missing, stale: isStale(old, row, flush.archive) };
    });
    for (const { flush, missing } of done) {
      const repeats = flush.events.filter((event) => !missing.includes(event));
      await requireStored(rows, session, streamOf(flush), repeats, { numbered: true });
    }
    await writeRows(
      store,
      session,
      done
        .filter((d) => !d.stale)
        .map(({ flush, row, openRev }) => ({ row, archive: flush.archive, openRev })),
    );
    const eventRows = done.flatMap(({ flush: { record, workflowId }, missing }) =>
      missing.map(({ commandId: _, ...event }) => newEventRowOf(record, event, workflowId)),
    );
    if (eventRows.length > 0) {
      await rows.events.insertMany(eventRows, { session });
      await recordCommands(
        store,
        session,
        done.map(({ flush: { workflowId }, missing }) => ({ workflowId, events: missing })),
      );
      await writeEffects(
        store,
        session,
        done.map(({ flush, missing }) => ({ ...flush, events: missing })),
      );
      const entries = done.flatMap(({ flush: { record, workflowId, runId }, missing }) =>
        entriesOf(record, missing, { workflowId, runId }),
      );
      await appendAudit(rows, session, entries, heads);
      await appendAudit(rows, session, await followContract(store, session, done, deps));
      await removeSentDrafts(store, session, done);
    }
    const recoveryRows = flushes.flatMap(({ recoveryRow }) => (recoveryRow ? startKey(recoveryRow) : []));
    if (recoveryRows.length > 0) await rows.jobs.deleteMany({ _id: { $in: recoveryRows } }, { session });
    return done.map(({ flush, missing, stale, row }) => {
      const head = heads.get(headId(streamOf(flush)));
      const left = !stale && !flush.archive && head ? { ...head, rev: row.rev } : undefined;
      return { written: missing.length, stale, row, ...(left ? { left } : {}) };
    });
  }, budgetMs);

/** Record and events of one flush, in one transaction. An older or repeated flush still adds the events that are missing. */
export const flushTicket = (store: StoreContext, deps: TicketDeps, memory: FlushCache) => {
  const writeRound = async (round: PlannedFlush[], budgetMs?: number): Promise<Outcome[]> => {
    const attempt = () => writeAll(store, round, { ...deps, memory }, budgetMs);
    try {
      return await attempt();
    } catch (e) {
      // The failed attempt evicted the cache entries, so the retry reads from the store.
      if (e instanceof Outdated) return attempt();
      throw e;
    }
  };
  const write = batchedWrites<PlannedFlush, Promise<Outcome>>(async (flushes, budgetMs) => {
    const outcomes = new Map<TicketFlush, Outcome>();
    for (const round of inRounds(flushes, ({ workflowId }) => workflowId)) {
      const written = await writeRound(round, budgetMs);
      round.forEach((flush, i) => {
        const outcome = written[i];
        if (!outcome) return;
        outcomes.set(flush, outcome);
        if (outcome.left) memory.keep(flush.workflowId, outcome.left);
      });
    }
    const changed = [...outcomes].flatMap(([{ archive }, { stale, row }]) => (stale || archive ? [] : [row]));
    // Callers wait for the restamp; the next batch does not.
    const restamped = restamp(store, changed);
    return flushes.flatMap((flush) => outcomes.get(flush) ?? []).map((one) => restamped.then(() => one));
  }, isOutage);
  return async (flush: TicketFlush) => {
    const { written, stale, row } = await write({ ...flush, plan: await planEffects(store, deps, flush) });
    return { written, stale, ...(!stale && { record: row.record }) };
  };
};
