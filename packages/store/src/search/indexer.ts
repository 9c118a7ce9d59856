/** Keeps each tenant's index current. Any number of processes may run it, and it resumes after a crash. */
import { randomBytes } from 'node:crypto';
import type { StoreContext } from '../core/context.ts';
import { counterOf, newestNumbers, ticketNo } from '../ticket/number.ts';
import { readDocuments } from './documents.ts';
import { mergeSegments, type Run, runToMerge, type Writer } from './merge.ts';
import { bitsFor, encodeBuckets, estimateBytes } from './postings.ts';
import { type DocumentRef, layout, type SearchIndexRow, type SegmentRef } from './row.ts';
import type { SegmentRows } from './segments.ts';
import { invert, outdatedIn } from './table.ts';

const batchSize = 400;
const leaseMs = 15_000;

/** What a step changes in the index row, and the queue rows that it has dealt with. */
type Step = { set: Partial<SearchIndexRow>; done?: string[] };

const needsWork = ({ segments, backfillBelow, purge, untidy }: SearchIndexRow): boolean =>
  backfillBelow > 0 || purge || untidy || runToMerge(segments) !== undefined;

export const indexer = ({ rows, transact }: StoreContext, stored: SegmentRows): (() => Promise<boolean>) => {
  /** Starts an empty index, to which every existing ticket and article will be added. */
  const create = async (tenant: string): Promise<void> => {
    const backfillBelow = (await counterOf(rows, tenant)) + 1;
    await transact(async (session) => {
      const old = await rows.searchIndexes.findOne({ _id: tenant }, { session });
      if (old?.layout === layout) return;
      const row = {
        layout,
        rev: (old?.rev ?? 0) + 1,
        leasedUntil: 0,
        segments: [],
        backfillBelow,
        purge: false,
        untidy: true,
      };
      await rows.searchIndexes.replaceOne({ _id: tenant }, row, { session, upsert: true });
    });
  };

  const add = async (
    { tenant, segment }: Writer,
    index: SearchIndexRow,
    refs: DocumentRef[],
  ): Promise<SegmentRef[]> => {
    if (refs.length === 0) return index.segments;
    const { table, postings } = invert(await readDocuments(rows, tenant, refs));
    const bytes = estimateBytes(postings);
    const bits = bitsFor(bytes);
    await stored.write(tenant, segment, 0, encodeBuckets(postings, bits));
    await stored.writeTable(tenant, segment, table);
    return [...index.segments, { ...segment, documents: table.keys.length, bytes, bits }];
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
    return { set: { segments: await add(writer, index, refs), backfillBelow } };
  };

  const work = async (writer: Writer, index: SearchIndexRow): Promise<Step> => {
    const run = runToMerge(index.segments);
    if (run) return merge(writer, index, run);
    const queued = await rows.searchQueue
      .find({ tenant: writer.tenant })
      .sort({ at: -1 })
      .limit(batchSize)
      .toArray();
    // Older work takes every other step, so that a steady stream of changes cannot starve it.
    if (queued.length === 0 || index.rev % 2 === 0) {
      if (index.purge) return purge(writer, index);
      if (index.backfillBelow > 0) return backfill(writer, index);
    }
    const set = {
      segments: await add(writer, index, queued),
      purge: index.purge || queued.some((row) => row.purge),
    };
    return { set, done: queued.map(({ _id }) => _id) };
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
    const { set, done } = await work({ tenant, segment, renewLease }, index);
    const committed = await transact(async (session) => {
      const { matchedCount } = await rows.searchIndexes.updateOne(
        leased,
        { $set: { ...set, leasedUntil: 0 } },
        { session },
      );
      if (matchedCount > 0 && done) await rows.searchQueue.deleteMany({ _id: { $in: done } }, { session });
      return matchedCount > 0;
    });
    // Deletes merged segments, and those of a writer that crashed or lost its lease.
    const listed = (set.segments ?? index.segments).map(({ rev }) => rev);
    await rows.searchSegments.deleteMany({
      tenant,
      rev: committed ? { $lte: index.rev, $nin: listed } : index.rev,
    });
    await rows.searchIndexes.updateOne(leased, { $set: { untidy: false } });
    // After a small batch of changes the caller pauses, so that the next ones share a segment.
    return done === undefined || done.length === batchSize || needsWork({ ...index, ...set, untidy: false });
  };

  return async () => {
    const [indexes, queued, numbered] = await Promise.all([
      rows.searchIndexes.find().toArray(),
      rows.searchQueue.distinct('tenant'),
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
