/** A monitor's state changes, in chunks, so that a year is a few rows. */

import { type MonitorRef, type StateChange, verdicts } from '@perennial/domain/prevention/availability/rules';
import type { Collections } from '@perennial/store/core/collections';
import type { Session } from '@perennial/store/core/transaction';
import { partKey, partsFrom, type StatesRow } from '@perennial/store/prevention/availability/row';
import type { mongo } from 'mongoose';
import { monitorKey } from '../rules/schedule.ts';

const chunkSize = 500;
const never = Number.MAX_SAFE_INTEGER;

const pack = ({ at, state }: StateChange): number => at * 4 + verdicts.indexOf(state);

export const unpackChange = (packed: number): StateChange => ({
  at: Math.floor(packed / 4),
  state: verdicts[packed % 4] ?? 'unknown',
});

/** Returns the writes that replace all but the first `kept` of the `stored` changes. */
export const changeWrites = async (
  { monitorStates }: Collections,
  session: Session,
  monitor: MonitorRef,
  { kept, stored }: { kept: number; stored: number },
  changes: readonly StateChange[],
): Promise<mongo.AnyBulkWriteOperation<StatesRow>[]> => {
  const [key, first] = [monitorKey(monitor), Math.floor(Math.max(kept - 1, 0) / chunkSize)];
  const [filter, keptInChunk] = [{ _id: partKey(key, first) }, kept - first * chunkSize];
  if (kept > 0 && kept === stored && keptInChunk + changes.length <= chunkSize)
    return [{ updateOne: { filter, update: { $push: { changes: { $each: changes.map(pack) } } } } }];
  const old = kept > 0 ? await monitorStates.findOne(filter, { session }) : undefined;
  const all = [...(old?.changes ?? []).slice(0, keptInChunk), ...changes.map(pack)];
  const startOf = (i: number) => Math.floor((all[i * chunkSize] ?? never * 4) / 4);
  const chunks = Array.from({ length: Math.ceil(all.length / chunkSize) }, (_, i) => ({
    _id: partKey(key, first + i),
    tenant: monitor.tenant,
    site: monitor.site,
    monitor: monitor.id,
    from: startOf(i),
    to: startOf(i + 1),
    changes: all.slice(i * chunkSize, (i + 1) * chunkSize),
  }));
  return [
    ...(stored > 0 ? [{ deleteMany: { filter: partsFrom(key, first) } }] : []),
    ...chunks.map((document) => ({ insertOne: { document } })),
  ];
};
