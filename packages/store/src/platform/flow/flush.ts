import type { RecordIdentity } from '@perennial/domain/platform/flow/identity/rules';
import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import type { Entry } from '../audit/entry.ts';
import { type Heads, headId, readHeads } from '../audit/heads.ts';
import type { Delivery } from '../notification/port.ts';
import { queueDeliveries } from '../notification/queue.ts';
import { recordCommands } from './applied-commands.ts';
import { requireContiguous, requireSameRecord, requireStored } from './conflicts.ts';
import { type FlowRef, flowEntries, streamOf } from './entries.ts';
import type { RestoreHold, StoredEvents } from './port.ts';

/** Number of deduplication keys kept. Duplicates only arrive shortly after the original. */
const remembered = 64;

type FlowRow = {
  _id: string;
  rev: number;
  seq: number;
  record: RecordIdentity & { updatedAt: number };
  told?: StoredEvents;
  restoreHold?: RestoreHold;
};

/**
 * Whether `row` is at least as recent as `old`. A retried workflow task may produce more events in fewer writes, so
 * `seq` is compared first and `rev` last.
 */
const isAsNew = (row: FlowRow, old: FlowRow): boolean =>
  (row.seq - old.seq || row.record.updatedAt - old.record.updatedAt || row.rev - old.rev) >= 0;

/** `isNewest`: no newer revision is stored. `missing`: events stored for the first time. */
export type Flushing = { session: Session; isNewest: boolean; missing: readonly FlowEvent<string>[] };

export type FlowFlush<R extends FlowRow> = {
  row: R;
  of: FlowRef;
  record: unknown;
  /** Events not yet confirmed as written, ascending by seq. */
  events: readonly FlowEvent<string>[];
  cause: Entry['cause'];
  deliveries: readonly Delivery[];
  /** Throw `MissingEvents` instead of leaving a gap in the run's events. */
  contiguous?: true | undefined;
  /** Returns an event's deduplication key, independent of its seq. Keys are stored in `told`. */
  onceOf?: DedupKeyOf;
  /** Further writes in the same transaction. */
  also?: (flushing: Flushing) => Promise<void>;
};

type DedupKeyOf = (event: FlowEvent<string>) => string | undefined;

const isMissing =
  ({ seq, names }: StoredEvents, onceOf: DedupKeyOf | undefined) =>
  (event: FlowEvent<string>): boolean => {
    const name = onceOf?.(event);
    return name === undefined ? event.seq > seq : !names.includes(name);
  };

const after = (
  told: StoredEvents,
  missing: readonly FlowEvent<string>[],
  onceOf: DedupKeyOf,
): StoredEvents => ({
  seq: Math.max(told.seq, ...missing.filter((event) => onceOf(event) === undefined).map(({ seq }) => seq)),
  names: [...told.names, ...missing.flatMap((event) => onceOf(event) ?? [])].slice(-remembered),
});

/** Compares a flush with the stored row. A stale flush only adds missing events. */
const changeOf = <R extends FlowRow>(flush: FlowFlush<R>, old: R | undefined, heads: Heads) => {
  const { row, of, events, contiguous, onceOf } = flush;
  requireSameRecord(`${of.type} ${row._id}`, old?.record, row.record);
  // A stream has no gaps, so all events up to its head are stored. Duplicates can put the head beyond the run's seq.
  const reached = Math.min(heads.get(headId(streamOf(of)))?.seq ?? 0, row.seq);
  if (contiguous) requireContiguous(`${of.type} ${row._id}`, old?.seq ?? reached, { record: row, events });
  const told = old?.told ?? { seq: reached, names: [] };
  const missing = events.filter(isMissing(told, old?.told && onceOf));
  const isNewest = !old || isAsNew(row, old);
  const next: R = {
    ...(isNewest ? row : old),
    ...(onceOf && { told: after(told, missing, onceOf) }),
    ...(old?.restoreHold && { restoreHold: old.restoreHold }),
  };
  return { flush, next, missing, isNewest };
};

/** Writes the rows, events and notifications of different runs in one transaction. */
export const flushFlows = <R extends FlowRow>(
  store: StoreContext,
  collection: mongo.Collection<R>,
  flushes: FlowFlush<R>[],
  budgetMs?: number,
): Promise<void> =>
  store.transact(async (session) => {
    const { rows } = store;
    const byId = (_id: unknown) => ({ _id }) as mongo.Filter<R>;
    const stored = await collection
      .find<R>(byId({ $in: flushes.map(({ row }) => row._id) }), { session })
      .toArray();
    const heads = await readHeads(
      rows,
      session,
      flushes.map(({ of }) => streamOf(of)),
    );
    const changes = flushes.map((flush) =>
      changeOf(
        flush,
        stored.find(({ _id }) => _id === flush.row._id),
        heads,
      ),
    );
    for (const {
      flush: { of, events, onceOf },
      missing,
    } of changes) {
      const repeats = events.filter((event) => !missing.includes(event) && onceOf?.(event) === undefined);
      await requireStored(rows, session, streamOf(of), repeats, { numbered: false });
    }
    await recordCommands(
      store,
      session,
      changes.map(({ flush: { of }, missing }) => ({
        workflowId: `${of.type}/${of.tenant}/${of.id}`,
        events: missing,
      })),
    );
    const writes = changes
      .filter(({ isNewest, missing }) => isNewest || missing.length > 0)
      .map(({ next }) => ({ replaceOne: { filter: byId(next._id), replacement: next, upsert: true } }));
    if (writes.length > 0) await collection.bulkWrite(writes, { session });
    for (const { flush, isNewest, missing } of changes) await flush.also?.({ session, isNewest, missing });
    const entries = changes.flatMap(({ flush: { of, record, cause }, missing }) =>
      flowEntries(of, record, missing, cause),
    );
    await appendAudit(rows, session, entries, heads);
    await queueDeliveries(
      rows,
      session,
      flushes.flatMap(({ deliveries }) => deliveries),
    );
  }, budgetMs);

export const flushFlow = <R extends FlowRow>(
  store: StoreContext,
  { collection, ...flush }: FlowFlush<R> & { collection: mongo.Collection<R> },
): Promise<void> => flushFlows(store, collection, [flush]);
