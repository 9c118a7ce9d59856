/** Stores results and brings states up to date, in one transaction. Results may repeat and come in any order. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import {
  type MonitorRef,
  type MonitorResult,
  monitorLimits,
  type Sample,
} from '@perennial/domain/prevention/availability/rules';
import type { Collections } from '@perennial/store/core/collections';
import type { StoreContext } from '@perennial/store/core/context';
import type { Rows } from '@perennial/store/core/rows';
import type { Session } from '@perennial/store/core/transaction';
import { type MonitorRow, partKey, partsFrom } from '@perennial/store/prevention/availability/row';
import type { mongo } from 'mongoose';
import { monitorKey } from '../rules/schedule.ts';
import { inOrder, track, untracked } from '../rules/track.ts';
import { askReview } from './reviews.ts';
import { hourOf, packSamples, unpackSamples } from './samples.ts';
import { changeWrites } from './states.ts';

export type Recording = MonitorRef & {
  results: MonitorResult[];
  /** Ends this lease, and schedules the next run. */
  release?: { lease: string; dueAt: number };
};

type Writes = {
  [N in
    | 'monitors'
    | 'monitorResults'
    | 'monitorRollUps'
    | 'monitorStates'
    | 'monitoredSites']: mongo.AnyBulkWriteOperation<Rows[N]>[];
};

/** By the real clock, so that results with past dates are not purged at once. */
const after = (ms: number): Date => new Date(Date.now() + ms);

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const max = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.max(a, b));

const rollUps = ({ _id, tenant }: MonitorRow, samples: readonly Sample[]): Writes['monitorRollUps'] =>
  [...Map.groupBy(samples, ({ at }) => at - (at % dayMs))].map(([day, some]) => {
    const times = some.flatMap(({ verdict, tookMs }) => (verdict === 'unknown' ? [] : tookMs));
    const values = some.flatMap(({ value }) => value ?? []);
    const failures = some.filter(({ verdict }) => verdict === 'down').length;
    const update = {
      $setOnInsert: { tenant, day, expiresAt: after(monitorLimits.rollUpsKeptMs) },
      $inc: {
        results: some.length,
        failures,
        timed: times.length,
        totalMs: sum(times),
        values: values.length,
        totalValue: sum(values),
      },
      $max: {
        ...(times.length > 0 && { maxMs: max(times) }),
        ...(values.length > 0 && { maxValue: max(values) }),
      },
    };
    return { updateOne: { filter: { _id: partKey(_id, day) }, update, upsert: true } };
  });

/** Returns the fields to set, and the instant from which the site's outages need a review. */
const add = async (
  rows: Collections,
  session: Session,
  row: MonitorRow,
  results: MonitorResult[],
  writes: Writes,
): Promise<{
  set: Pick<MonitorRow, 'tracker' | 'last' | 'lastFailure' | 'usualPath'>;
  reviewFrom?: number;
}> => {
  const { _id, tenant, settings, tracker: old = untracked } = row;
  const [first] = results;
  if (!first) return { set: {} };
  // A result that is not the newest is merged in, and the hours from its own on are replayed.
  const replayed =
    first.at > old.lastAt
      ? []
      : await rows.monitorResults
          .find(partsFrom(_id, hourOf(first.at)), { session })
          .sort({ _id: 1 })
          .toArray();
  const stored = replayed.flatMap(unpackSamples);
  const known = new Map(stored.map(({ at, verdict }) => [at, verdict]));
  if (results.every(({ at, verdict }) => known.get(at) === verdict)) return { set: {} };
  const start = replayed[0]?.before ?? old;
  let tracker = start;
  const changes = [...Map.groupBy(inOrder([...stored, ...results]), ({ at }) => hourOf(at))].flatMap(
    ([hour, samples]) => {
      const [filter, text] = [{ _id: partKey(_id, hour) }, packSamples(samples)];
      if (replayed.length === 0 && hour === hourOf(old.lastAt))
        writes.monitorResults.push({
          updateOne: { filter, update: [{ $set: { samples: { $concat: ['$samples', text] } } }] },
        });
      else {
        const replacement = {
          tenant,
          hour,
          samples: text,
          before: tracker,
          expiresAt: after(monitorLimits.resultsKeptMs),
        };
        writes.monitorResults.push({ replaceOne: { filter, replacement, upsert: true } });
      }
      const next = track(tracker, samples, settings);
      tracker = next.tracker;
      return next.changes;
    },
  );
  writes.monitorRollUps.push(
    ...rollUps(
      row,
      results.filter(({ at }) => !known.has(at)),
    ),
  );
  const isChanged = changes.length > 0 || start.changes < old.changes;
  if (isChanged)
    writes.monitorStates.push(
      ...(await changeWrites(rows, session, row, { kept: start.changes, stored: old.changes }, changes)),
    );
  const last = inOrder([...(row.last ? [row.last] : []), ...results]).at(-1) ?? first;
  const lastFailure = inOrder([...(row.lastFailure ? [row.lastFailure] : []), ...results]).findLast(
    ({ verdict }) => verdict === 'down',
  );
  // An agent may still deliver results of the former probe.
  const usualPath = row.usualPath ?? results.find(({ at, path }) => path && at >= row.savedAt)?.path;
  const needsReview =
    isChanged ||
    old.flapping !== tracker.flapping ||
    (row.last?.verdict === 'down' && last.verdict !== 'down');
  return {
    set: { tracker, last, ...(lastFailure && { lastFailure }), ...(usualPath && { usualPath }) },
    ...(needsReview && { reviewFrom: Math.min(first.at, changes[0]?.at ?? first.at) }),
  };
};

/** `reviewInMs` postpones tickets, for a sender that has more results waiting. Each monitor may appear once. */
export const recordResults =
  ({ rows, transact, now }: StoreContext) =>
  (recordings: readonly Recording[], { reviewInMs = 0 } = {}): Promise<void> =>
    transact(async (session) => {
      const byKey = new Map(recordings.map((one) => [monitorKey(one), one]));
      const found = await rows.monitors.find({ _id: { $in: [...byKey.keys()] } }, { session }).toArray();
      const writes: Writes = {
        monitors: [],
        monitorResults: [],
        monitorRollUps: [],
        monitorStates: [],
        monitoredSites: [],
      };
      // The hour that a result is merged into must not have expired.
      const [oldest, newest] = [now() - monitorLimits.resultsKeptMs + dayMs, now() + monitorLimits.aheadMs];
      for (const row of found.filter(({ removed, settings }) => !removed && settings.enabled)) {
        const { results = [], release } = byKey.get(row._id) ?? {};
        const usable = inOrder(results.filter(({ at }) => at >= oldest && at <= newest));
        const { set, reviewFrom } = await add(rows, session, row, usable, writes);
        const isHeld = release !== undefined && release.lease === row.lease;
        const update = { $set: { ...set, ...(isHeld && { dueAt: release.dueAt, lease: '' }) } };
        writes.monitors.push({ updateOne: { filter: { _id: row._id }, update } });
        if (reviewFrom !== undefined)
          writes.monitoredSites.push(askReview(row, reviewFrom, now() + reviewInMs));
      }
      const write = async <Row extends mongo.Document>(
        to: mongo.Collection<Row>,
        operations: mongo.AnyBulkWriteOperation<Row>[],
      ) => operations.length > 0 && to.bulkWrite(operations, { session });
      await write(rows.monitors, writes.monitors);
      await write(rows.monitorResults, writes.monitorResults);
      await write(rows.monitorRollUps, writes.monitorRollUps);
      await write(rows.monitorStates, writes.monitorStates);
      await write(rows.monitoredSites, writes.monitoredSites);
    });
