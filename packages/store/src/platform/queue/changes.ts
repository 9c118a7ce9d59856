/** Wakes the polling loops of a process through one change stream, which needs no more than the role `readWrite`. */
import { setTimeout as wait } from 'node:timers/promises';
import type { WakeUpListener, WakeUps } from '@perennial/domain/platform/background/wake-ups';
import type { mongo } from 'mongoose';

/** The collections that loops wait for, and which of their updates can make a row due. Inserts always can. */
const wakingUpdates = {
  deliveries: 'dueAt',
  jobs: 'dueAt',
  inbound: 'dueAt',
  kfSyncs: 'dueAt',
  monitors: 'dueAt',
  monitoredSites: 'any',
  channels: 'any',
  audit: 'none',
} as const;

export type WatchedCollection = keyof typeof wakingUpdates;

type Change = { _id: unknown; ns?: { coll?: string }; dueAt?: unknown };

const updated = 'updateDescription.updatedFields';

const pipelineFor = (names: WatchedCollection[]): mongo.Document[] => {
  const updatesOf = (kind: string) => ({
    'operationType': 'update',
    'ns.coll': { $in: names.filter((name) => wakingUpdates[name] === kind) },
  });
  const becomesDue = {
    ...updatesOf('dueAt'),
    $or: [{ [`${updated}.dueAt`]: { $exists: true } }, { [`${updated}.state`]: 'queued' }],
    // Every loop that could lease the row was woken for it, and has then seen when the lease ends.
    [`${updated}.leaseId`]: { $exists: false },
  };
  // A row that is written with a lease is its writer's, until a loop finds that the lease has run out.
  const written = {
    'operationType': { $in: ['insert', 'replace'] },
    'fullDocument.leaseId': { $exists: false },
  };
  return [
    { $match: { 'ns.coll': { $in: names }, '$or': [written, updatesOf('any'), becomesDue] } },
    { $project: { ns: 1, dueAt: { $ifNull: ['$fullDocument.dueAt', `$${updated}.dueAt`] } } },
  ];
};

/** Below the client's socket timeout. */
const maxAwaitTimeMS = 6_000;
const reopenAfterMs = 1_000;

export const collectionChanges = (
  db: mongo.Db,
  now: () => number,
): ((name: WatchedCollection) => WakeUps) => {
  const listeners = new Map<WakeUpListener, WatchedCollection>();
  let following: AbortController | undefined;
  let ended: Promise<void> = Promise.resolve();
  let isLive = false;

  /** Wakes everybody: for what was written before the stream opened, or to poll while it is closed. */
  const setLive = (value: boolean): void => {
    if (value === isLive) return;
    isLive = value;
    for (const { wake } of listeners.keys()) wake(0);
  };

  const wakeFor = ({ ns, dueAt }: Change): void => {
    const inMs = typeof dueAt === 'number' ? Math.max(0, dueAt - now()) : 0;
    for (const [{ wake }, name] of listeners) if (name === ns?.coll) wake(inMs);
  };

  /** Ends when the database is dropped. The driver resumes by itself after an election, and loses no change. */
  const read = async (signal: AbortSignal, onOpen: () => void): Promise<void> => {
    const stream = db.watch<mongo.Document, Change>(pipelineFor([...listeners.values()]), { maxAwaitTimeMS });
    const aborted = Promise.withResolvers<void>();
    const onAbort = (): void => aborted.resolve();
    signal.addEventListener('abort', onAbort);
    stream.once('resumeTokenChanged', onOpen);
    const wakeListeners = async (): Promise<void> => {
      for await (const change of stream) wakeFor(change);
    };
    try {
      await Promise.race([wakeListeners(), aborted.promise]);
    } finally {
      signal.removeEventListener('abort', onAbort);
      stream.off('resumeTokenChanged', onOpen);
      setLive(false);
      await stream.close();
    }
  };

  const follow = async (signal: AbortSignal): Promise<void> => {
    let isReported = false;
    const onOpen = (): void => {
      isReported = false;
      setLive(true);
    };
    while (!signal.aborted) {
      await read(signal, onOpen).catch((cause: unknown) => {
        const [listener] = listeners.keys();
        if (!isReported) listener?.onError(new Error('the change stream failed; polling instead', { cause }));
        isReported = true;
      });
      // Rejects only when aborted.
      await wait(reopenAfterMs, undefined, { signal }).catch(() => undefined);
    }
  };

  /** Replaces the stream with one for the current listeners. Resolves when the old one is closed. */
  const restart = (): Promise<void> => {
    following?.abort();
    following = new AbortController();
    const [closed, { signal }] = [ended, following];
    if (listeners.size > 0) ended = closed.then(() => follow(signal));
    return closed;
  };

  return (name) => (listener) => {
    listeners.set(listener, name);
    void restart();
    return {
      isLive: () => isLive,
      async stop() {
        listeners.delete(listener);
        if (listeners.size === 0) await restart();
      },
    };
  };
};
