import { BlockQueue } from '../block-queue.ts';
import { sourceError } from '../source-error.ts';
import { type RowBlock, RowBlockWriter } from './row-block.ts';
import { type MysqlSession, ourQuery } from './session.ts';

const unparsed = { next: (packet: { readBuffer: () => Buffer }): Buffer => packet.readBuffer() };

/**
 * The driver would make a buffer of every field, a quarter of the work of a whole copy, and has no option against it. So its
 * parser is replaced. Its version is pinned; with one that goes another way, no table can be read and every test says so.
 */
const keepRowsWhole = (query: object): void =>
  void Object.defineProperty(query, '_rowParser', { get: () => unparsed, set: () => undefined });

/**
 * The rows of a query as the connection delivers them. Whoever stops early, or aborts, has used up the session: the
 * server goes on sending. Rejects with the server's error, also when the connection is lost midway.
 */
export async function* streamRows(
  client: MysqlSession,
  sql: string,
  signal: AbortSignal,
): AsyncGenerator<RowBlock> {
  signal.throwIfAborted();
  const writer = new RowBlockWriter();
  const queue = new BlockQueue<RowBlock>({ pause: () => client.pause(), resume: () => client.resume() });
  const put = (): void => {
    const block = writer.take();
    if (block !== undefined) queue.put(block);
  };
  const lost = (): void => queue.fail(new Error('the connection to the database was lost'));
  const abort = (): void => queue.fail(new Error('stopped', { cause: signal.reason }));
  const query = client.query({ sql: `${ourQuery} ${sql}`, rowsAsArray: true, typeCast: false });
  keepRowsWhole(query);
  query.on('result', (row: unknown) => {
    if (!Buffer.isBuffer(row))
      return queue.fail(new TypeError('the driver has handed on something that is no whole row'));
    writer.add(row);
    if (writer.full) put();
  });
  query.on('error', (error) => queue.fail(sourceError(error, 'the MySQL server stopped the reading')));
  query.on('end', () => {
    put();
    queue.end();
  });
  client.once('end', lost);
  client.once('error', lost);
  signal.addEventListener('abort', abort, { once: true });
  try {
    yield* queue.read();
  } finally {
    client.off('end', lost);
    client.off('error', lost);
    signal.removeEventListener('abort', abort);
  }
}
