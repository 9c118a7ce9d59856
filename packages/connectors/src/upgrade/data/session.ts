/** A read-only session for our own queries of a site's database. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { isMysqlAddress } from '../../database/mysql/address.ts';
import type { DatabaseAddress } from '../../probe/port.ts';
import { readerFor } from '../../probe/sql.ts';
import { GuardedSocket } from '../../sql/guarded-socket.ts';
import type { Query } from './catalogue.ts';

export type Database = DatabaseAddress & { allow: readonly string[] };

/** `name` is another database on the same server. */
type Options = { name?: string | undefined; timeoutMs: number; signal: AbortSignal };

const connectMs = 15_000;

export const withQuery = async <T>(
  { url, ...reach }: Database,
  { name, timeoutMs, signal }: Options,
  work: (query: Query, engine: DatabaseEngine) => Promise<T>,
): Promise<T> => {
  signal.throwIfAborted();
  const socket = new GuardedSocket(reach);
  const cutOff = Promise.withResolvers<never>();
  const limit = (ms: number) => setTimeout(() => cutOff.reject(new Error(`No response within ${ms} ms`)), ms);
  const [connecting, reading] = [limit(connectMs), limit(timeoutMs)];
  const abort = (): void => cutOff.reject(signal.reason);
  signal.addEventListener('abort', abort);
  const read = async (): Promise<T> => {
    const reader = await readerFor(url)(url, socket, timeoutMs, name);
    clearTimeout(connecting);
    const result = await work(reader.runOwn, isMysqlAddress(url) ? 'mysql' : 'postgresql');
    await reader.close();
    return result;
  };
  try {
    return await Promise.race([read(), cutOff.promise]);
  } finally {
    clearTimeout(connecting);
    clearTimeout(reading);
    signal.removeEventListener('abort', abort);
    socket.destroy();
  }
};
