/** The trace that the running code belongs to. It is here because the store and the Temporal client both pass it on. */
import { AsyncLocalStorage } from 'node:async_hooks';

/** A W3C `traceparent`, stored with queued work so that its consumer continues the trace. Absent while tracing is off. */
export type Traced = { traceparent?: string };

const storage = new AsyncLocalStorage<string | undefined>();

export const currentTraceparent = (): string | undefined => storage.getStore();

export const withTraceparent = <T>(traceparent: string | undefined, run: () => T): T =>
  traceparent === currentTraceparent() ? run() : storage.run(traceparent, run);

/** The current trace, to spread into a row. */
export const traced = (): Traced => {
  const traceparent = currentTraceparent();
  return traceparent === undefined ? {} : { traceparent };
};
