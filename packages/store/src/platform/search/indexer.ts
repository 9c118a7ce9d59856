/** Keeps each tenant's index current. Any number of processes may run it, and it resumes after a crash. */

import { randomBytes } from 'node:crypto';
import type { StoreContext } from '../../core/context.ts';
import { counterOf, newestNumbers, ticketNo } from '../../desk/ticket/number.ts';
import { documentKey, readDocuments } from './documents.ts';
import { learnFrom } from './lessons.ts';
import { mergeSegments, type Run, runToMerge, type Writer } from './merge.ts';
import { markIndexed, pendingChanges, pendingTenants } from './pending.ts';
import { bytesIn } from './postings.ts';
import { queueForIndex } from './queue.ts';
import { type DocumentRef, layout, readableLayouts, type SearchIndexRow, type SegmentRef } from './row.ts';
import type { SegmentRows } from './segments.ts';
import { invert, outdatedIn, positionIn } from './table.ts';

const batchSize = 400;
/** In characters. It bounds the memory of a step, and how long the step keeps other requests waiting. */
const batchLength = 500_000;
const leaseMs = 15_000;

/** What a step changes in the index row, the changes that it has dealt with, and the documents that it queues. */
type Step = { set: Partial<SearchIndexRow>; done?: string[]; queue?: DocumentRef[]; isLast?: boolean };

const needsWork = ({ segments, backfillBelow, purge, untidy }: SearchIndexRow): boolean =>
  backfillBelow > 0 || purge || untidy || runToMerge(segments) !== undefined;

export const indexer = ({ rows, transact }: StoreContext, stored: SegmentRows): (() => Promise<boolean>) => {
  /** Starts an index, to which every existing ticket and article will be added. */
  const create = async (tenant: string): Promise<void> => {
    const backfillBelow = (await counterOf(rows, tenant)) + 1;
    await transact(async (session) => {
      const old = await rows.searchIndexes.findOne({ _id: tenant }, { session });
      if (old?.layout === layout) return;
      const row = {
        layout,
        rev: (old?.rev ?? 0) + 1,
        leasedUntil: 0,
        segments: old && readableLayouts.includes(old.layout) ? old.segments : [],
        backfillBelow,
        purge: old?.purge ?? false,
        untidy: true,
      };
      await rows.searchIndexes.replaceOne({ _id: tenant }, row, { session, upsert: true });
    });
  };

  /** `postponed`: the documents that did not fit into this segment. */
  const add = async (
    { tenant, segment }: Writer,
    { segments }: SearchIndexRow,
    refs: DocumentRef[],
  ): Promise<{ segments: SegmentRef[]; postponed: DocumentRef[] }> => {
    if (refs.length === 0) return { segments, postponed: [] };
    const documents = await readDocuments(rows, tenant, refs, batchLength);
    const taught = await learnFrom(
      rows,
      tenant,
      documents.filter(({ kind }) => kind === 'ticket'),
    );
    const { table, buckets } = invert([
      ...documents.filter(({ kind, no }) => kind === 'ticket' || !taught.includes(no)),
      ...(await readDocuments(
        rows,
        tenant,
        taught.map((no) => ({ kind: 'article', no })),
      )),
    ]);
    await stored.write(tenant, segment, 0, buckets);
    await stored.writeTable(tenant, segment, table);
    const added = {
      ...segment,
      documents: table.keys.length,
      bytes: bytesIn(buckets),
      bits: Math.log2(buckets.length),
    };
    return {
      segments: [...segments, added],
      postponed: refs.filter((ref) => positionIn(table, documentKey(ref)) === undefined),
    };
  };

  const merge = async (writer: Writer, { segments }: SearchIndexRow, run: Run): Promise<Step> => {
    const merged = await mergeSegments(stored, writer, segments, run);
    return {
      set: {
        segments: segments.toSpliced(run.from, run.to - run.from, ...(merged.documents > 0 ? [merged] : [])),
      },
    };
  };

  const purge = async (writer: Writer, index: SearchIndexRow): Promise<Step> => {
    const from = outdatedIn(await stored.tables(writer.tenant, index.segments)).findIndex(
      (positions) => positions.length > 0,
    );
    return from < 0 ? { set: { purge: false } } : merge(writer, index, { from, to: from + 1 });
  };

  /** Newest tickets first. The last step adds the articles. */
  const backfill = async (writer: Writer, index: SearchIndexRow): Promise<Step> => {
    const { tenant } = writer;
    const found: number[] = [];
    for (const from of [rows.tickets, rows.archive]) {
      const older = from
        .find({ tenant, number: { $lt: index.backfillBelow } })
        .sort({ number: -1 })
        .limit(batchSize);
      for (const { number } of await older.project<{ number: number }>({ _id: 0, number: 1 }).toArray())
        found.push(number);
    }
    const numbers = found.sort((a, b) => b - a).slice(0, batchSize);
    const refs: DocumentRef[] = numbers.map((number) => ({ kind: 'ticket', no: ticketNo(number) }));
    const backfillBelow = numbers.length < batchSize ? 0 : (numbers.at(-1) ?? 0);
    if (backfillBelow === 0)
      for await (const { no } of rows.searchArticles.find({ tenant }, { projection: { no: 1 } }))
        refs.push({ kind: 'article', no });
    const { segments, postponed } = await add(writer, index, refs);
    // The purge drops the segments of an older layout.
    return { set: { segments, backfillBelow, purge: backfillBelow === 0 }, queue: postponed };
  };

  const work = async (writer: Writer, index: SearchIndexRow): Promise<Step> => {
    const run = runToMerge(index.segments);
    if (run) return merge(writer, index, run);
    const queued = await pendingChanges(rows, batchSize, { tenant: writer.tenant });
    // Older work takes every other step, so that a steady stream of changes cannot starve it.
    if (queued.length === 0 || index.rev % 2 === 0) {
      if (index.purge) return purge(writer, index);
      if (index.backfillBelow > 0) return backfill(writer, index);
    }
    const { segments, postponed } = await add(writer, index, queued);
    const done = queued.filter((row) => !postponed.includes(row));
    return {
      set: { segments, purge: index.purge || done.some((row) => row.purge) },
      done: done.map(({ _id }) => _id),
      isLast: queued.length < batchSize && postponed.length === 0,
    };
  };

  /** Returns whether it did a step that may have left more to do. */
  const step = async (tenant: string): Promise<boolean> => {
    const index = await rows.searchIndexes.findOneAndUpdate(
      { _id: tenant, layout, leasedUntil: { $lte: Date.now() } },
      { $inc: { rev: 1 }, $set: { leasedUntil: Date.now() + leaseMs, untidy: true } },
      { returnDocument: 'after' },
    );
    if (!index) return false;
    const leased = { _id: tenant, rev: index.rev };
    const renewLease = async (): Promise<void> => {
      await rows.searchIndexes.updateOne(leased, { $set: { leasedUntil: Date.now() + leaseMs } });
    };
    const segment = { id: randomBytes(9).toString('base64url'), rev: index.rev };
    const { set, done = [], queue = [], isLast } = await work({ tenant, segment, renewLease }, index);
    const committed = await transact(async (session) => {
      const { matchedCount } = await rows.searchIndexes.updateOne(
        leased,
        { $set: { ...set, leasedUntil: 0 } },
        { session },
      );
      if (matchedCount === 0) return false;
      await markIndexed(rows, session, done);
      await queueForIndex(
        rows,
        session,
        queue.map((ref) => ({ ...ref, tenant, at: 0 })),
      );
      return true;
    });
    // Deletes merged segments, and those of a writer that crashed or lost its lease.
    const listed = (set.segments ?? index.segments).map(({ rev }) => rev);
    await rows.searchSegments.deleteMany({
      tenant,
      rev: committed ? { $lte: index.rev, $nin: listed } : index.rev,
    });
    await rows.searchIndexes.updateOne(leased, { $set: { untidy: false } });
    // After a small batch of changes the caller pauses, so that the next ones share a segment.
    return !isLast || needsWork({ ...index, ...set, untidy: false });
  };

  return async () => {
    const [indexes, queued, numbered] = await Promise.all([
      rows.searchIndexes.find().toArray(),
      pendingTenants(rows),
      newestNumbers(rows),
    ]);
    const tenants = new Set([
      ...queued,
      ...numbered.map(({ tenant }) => tenant),
      ...indexes.map(({ _id }) => _id),
    ]);
    let more = false;
    const failures: Error[] = [];
    for (const tenant of tenants) {
      const index = indexes.find(({ _id }) => _id === tenant);
      try {
        if (index?.layout !== layout) await create(tenant);
        else if (!needsWork(index) && !queued.includes(tenant)) continue;
        if (await step(tenant)) more = true;
      } catch (cause) {
        failures.push(new Error(`failed to update the search index of ${tenant}`, { cause }));
      }
    }
    if (failures.length > 0) throw failures[0];
    return more;
  };
};
