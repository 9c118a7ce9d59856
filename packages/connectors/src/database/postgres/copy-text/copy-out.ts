import type pg from 'pg';
import { BlockQueue } from '../../block-queue.ts';
import { type Lines, RowReader } from './row-reader.ts';

/** The socket delivers up to 64 kB at a time. A block's text should stay under 128 kB, from where V8 allocates strings slowly. */
const blockBytes = 49_152;

type Parse = (bytes: Buffer) => void;
const isParse = (listener: unknown): listener is Parse => typeof listener === 'function';

/**
 * Reads COPY data straight from the socket, bypassing pg's parser, which allocates several objects per row.
 * Other messages go to the parser, which is reattached afterwards. pg calls `submit` and `handle…`.
 */
class CopyOut implements pg.Submittable {
  readonly #text: string;
  #stream: pg.Connection['stream'] | undefined;
  #parsers: Parse[] = [];
  #over = false;
  readonly #reader = new RowReader((bytes) => this.#parse(bytes));
  readonly queue = new BlockQueue<Lines>({
    pause: () => void this.#stream?.pause(),
    resume: () => void this.#stream?.resume(),
  });

  constructor(text: string) {
    this.#text = text;
  }

  submit(connection: pg.Connection): void {
    const { stream } = connection;
    this.#stream = stream;
    this.#parsers = stream.listeners('data').filter(isParse);
    stream.removeAllListeners('data');
    stream.on('data', (piece: Buffer) => this.#take(piece));
    connection.query(this.#text);
  }

  handleCommandComplete(): void {}

  handleReadyForQuery(): void {
    this.#giveBack();
  }

  handleError(error: Error): void {
    this.#giveBack();
    this.queue.fail(error);
  }

  #parse(bytes: Buffer): void {
    for (const parse of this.#parsers) parse(bytes);
  }

  /** Reattaches pg's parser at once: the next query may be sent before the current buffer is processed. */
  #giveBack(): void {
    this.#over = true;
    this.#stream?.removeAllListeners('data');
    for (const parse of this.#parsers) this.#stream?.on('data', parse);
  }

  #take(piece: Buffer): void {
    this.#reader.feed(piece);
    if (this.#over || this.#reader.size >= blockBytes) {
      const lines = this.#reader.take();
      if (lines !== undefined) this.queue.put(lines);
    }
    if (!this.#over) return;
    // A message may have begun within the piece that ended the copy.
    const begun = this.#reader.rest();
    if (begun.length > 0) this.#parse(begun);
    this.queue.end();
  }
}

/**
 * Streams a query's rows as COPY text. Stopping early leaves the session unusable, as the server keeps
 * sending. Rejects on a server error or a lost connection.
 */
export async function* copyOut(client: pg.Client, query: string, signal: AbortSignal): AsyncGenerator<Lines> {
  signal.throwIfAborted();
  const { queue } = client.query(new CopyOut(`COPY (${query}) TO STDOUT`));
  const lost = (): void => queue.fail(new Error('the connection to the database was lost'));
  const abort = (): void => queue.fail(new Error('stopped', { cause: signal.reason }));
  client.once('end', lost);
  signal.addEventListener('abort', abort, { once: true });
  try {
    yield* queue.read();
  } finally {
    client.off('end', lost);
    signal.removeEventListener('abort', abort);
  }
}
