import { MongoClient } from 'mongodb';
import type { mongo } from 'mongoose';
import { failWritesOnClose } from './fail-writes-on-close.ts';

const againMs = 250;

/**
 * If its first connection fails, the driver rejects every later call with "topology is closed". This client keeps
 * reconnecting, so that a process can start while MongoDB is down.
 */
class ReconnectingClient extends MongoClient {
  #closed = false;
  #again: NodeJS.Timeout | undefined;
  readonly #ports = new Set<number>();
  readonly #untell = failWritesOnClose((port) => this.#ports.has(port));

  constructor(uri: string, options: mongo.MongoClientOptions) {
    super(uri, options);
    this.on('connectionCreated', ({ address }) => this.#ports.add(Number(address.split(':').at(-1))));
    this.on('topologyClosed', () => {
      if (this.#closed) return;
      // Another failure raises the same event again.
      this.#again = setTimeout(() => void this.connect().catch(() => undefined), againMs);
    });
  }

  override async close(): Promise<void> {
    this.#closed = true;
    clearTimeout(this.#again);
    await super.close();
    this.#untell();
  }
}

export type ClientOptions = {
  serverSelectionTimeoutMs: number;
  maxPoolSize: number;
  /** How long one command may stay unanswered. Default 8000; 0 for no limit, as index builds and bulk copies need. */
  socketTimeoutMs?: number;
};

/**
 * A client whose writes are on disk at a majority of members when they return. Connects at the first use; a URI that
 * cannot be parsed throws at once.
 */
export const openClient = (
  uri: string,
  { serverSelectionTimeoutMs, maxPoolSize, socketTimeoutMs = 8_000 }: ClientOptions,
): mongo.MongoClient =>
  new ReconnectingClient(uri, {
    serverSelectionTimeoutMS: serverSelectionTimeoutMs,
    connectTimeoutMS: serverSelectionTimeoutMs,
    socketTimeoutMS: socketTimeoutMs,
    // A frozen primary keeps its connections open. The driver fails the calls that wait for it only after one missed
    // heartbeat, which must come before the election; the default is 10 s.
    heartbeatFrequencyMS: 2_000,
    ...(/[?&]appName=/i.test(uri) ? {} : { appName: 'perennial' }),
    maxPoolSize,
    writeConcern: { w: 'majority', journal: true },
    readPreference: 'primary',
    ignoreUndefined: true,
  });
