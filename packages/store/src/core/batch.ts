/**
 * Batches concurrent calls. Calls that arrive while a batch runs share the next one, and a single call does not wait.
 * A batch starts after all of its calls were made, so a shared read is never staler than a separate one.
 */

import { withTraceparent } from '@perennial/domain/platform/trace/context';
import pLimit from 'p-limit';
import { withoutReferenceData } from '../platform/reference/unit.ts';
import { isConflict } from './transaction.ts';

type Waiting<In, Out> = { item: In; resolve: (out: Out) => void; reject: (e: unknown) => void };

/** `run` returns one result per item, in order. If it fails, every call of the batch fails. */
export const batched = <In, Out>(run: (items: In[]) => Promise<Out[]>, most = 64) => {
  const waiting: Waiting<In, Out>[] = [];
  let serving = false;
  const round = async (batch: Waiting<In, Out>[]): Promise<void> => {
    try {
      const results = await run(batch.map((w) => w.item));
      if (results.length !== batch.length) throw new Error('a batch answered another number of results');
      results.forEach((result, i) => {
        batch[i]?.resolve(result);
      });
    } catch (e) {
      for (const { reject } of batch) reject(e);
    }
  };
  const serve = async (): Promise<void> => {
    // Lets calls from the same event loop iteration join the first batch.
    await new Promise((resolve) => setImmediate(resolve));
    while (waiting.length > 0) await round(waiting.splice(0, most));
    serving = false;
  };
  return (item: In): Promise<Out> =>
    new Promise((resolve, reject) => {
      waiting.push({ item, resolve, reject });
      if (serving) return;
      serving = true;
      // A batch serves many callers, so it must not stay in the trace of the first, or read its version of reference data.
      void withTraceparent(undefined, () => withoutReferenceData(serve));
    });
};

/** How long a batch retries conflicts before it makes way for the next one. */
const firstTryMs = 300;
/** Long enough to win against other processes' batches. A row that is still locked then has a dead writer. */
const secondTryMs = 3_000;
const separateAtOnce = 4;

/**
 * Batches writes into one transaction. An outage fails them all. A batch with a conflict moves to a second queue, so
 * that it does not delay the next one. If it fails there too, or has an invalid write, each write is tried separately.
 * The number of open transactions stays small: many that retry on one contended row would keep aborting each other.
 */
export const batchedWrites = <In, Out>(
  run: (items: In[], budgetMs?: number) => Promise<Out[]>,
  isOutage: (e: unknown) => boolean,
  most = 32,
) => {
  type Write = (item: In) => Promise<Out>;
  const limit = pLimit(separateAtOnce);
  const separately: Write = async (item) => {
    const [out] = await limit(() => run([item]));
    if (out === undefined) throw new Error('a write returned no result');
    return out;
  };
  const queue = (budgetMs: number, afterConflict: Write): Write => {
    // Wrapped in an object, so that the batch ends before its retries do.
    const together = batched<In, { out: Promise<Out> }>(async (items) => {
      try {
        return (await run(items, budgetMs)).map((out) => ({ out: Promise.resolve(out) }));
      } catch (e) {
        if (isOutage(e) && !isConflict(e)) throw e;
        return items.map((item) => ({ out: isConflict(e) ? afterConflict(item) : separately(item) }));
      }
    }, most);
    return async (item) => (await together(item)).out;
  };
  return queue(firstTryMs, queue(secondTryMs, separately));
};

/** Puts writes of the same record in separate transactions, because each builds on the previous one. */
export const inRounds = <T>(writes: T[], keyOf: (write: T) => string): T[][] => {
  const rounds: Map<string, T>[] = [];
  for (const write of writes) {
    const key = keyOf(write);
    const free = rounds.find((round) => !round.has(key));
    if (free) free.set(key, write);
    else rounds.push(new Map([[key, write]]));
  }
  return rounds.map((round) => [...round.values()]);
};

/** Identical reads in one batch are sent once. */
export const sharedRead = <Key, Out>(read: (key: Key) => Promise<Out>) =>
  batched<Key, Out>(async (keys) => {
    const asked = new Map<string, Promise<Out>>();
    return Promise.all(
      keys.map((key) => {
        const text = JSON.stringify(key);
        const answer = asked.get(text) ?? read(key);
        asked.set(text, answer);
        return answer;
      }),
    );
  });

/** Loads rows by `_id`, with one query per batch. */
export const rowsById = <Row extends { _id: string }>(find: (ids: string[]) => Promise<Row[]>) =>
  batched<string, Row | null>(async (ids) => {
    const found = new Map((await find([...new Set(ids)])).map((row) => [row._id, row]));
    return ids.map((id) => found.get(id) ?? null);
  }, 1_000);
