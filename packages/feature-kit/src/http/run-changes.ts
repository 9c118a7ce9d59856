import { setTimeout as delay } from 'node:timers/promises';
import { DomainError } from '@perennial/domain/errors';

/** Has ended once it has an outcome. */
export type Watchable = { outcome?: string };

export type Watched<R> = {
  /** Undefined for a moment, where a read model is being written anew. */
  read: () => Promise<R | undefined>;
  /** Ends the sequence, without an error. */
  signal: AbortSignal;
  pollMs?: number;
};

/** Waits for something that the signal may end; being ended is no error. */
const unless = async (signal: AbortSignal, work: Promise<unknown>): Promise<void> => {
  try {
    await work;
  } catch (e) {
    if (!signal.aborted) throw e;
  }
};

/** The run as it is, and again whenever it is another; ends with the run. A store that is away is waited for. */
export async function* runChanges<R extends Watchable>({
  read,
  signal,
  pollMs = 500,
}: Watched<R>): AsyncGenerator<R> {
  let last = '';
  while (!signal.aborted) {
    const record = await read().catch((e: unknown) => {
      if (!(e instanceof DomainError) || e.code !== 'store.unavailable') throw e;
      return undefined;
    });
    if (signal.aborted) return;
    const text = record === undefined ? last : JSON.stringify(record);
    if (record && text !== last) {
      last = text;
      yield record;
      if (record.outcome !== undefined) return;
    }
    await unless(signal, delay(pollMs, undefined, { signal }));
  }
}
