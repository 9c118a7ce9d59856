import mongoose, { type mongo } from 'mongoose';
import { tellWriters } from './told-sockets.ts';

const againMs = 250;

/**
 * The driver gives up for good when its very first connection fails: from then on it answers every call that the topology
 * is closed. A process that starts while the store is away would never find it again, so this one goes on trying.
 */
class LastingClient extends mongoose.mongo.MongoClient {
  #closed = false;
  #again: NodeJS.Timeout | undefined;
  readonly #ports = new Set<number>();
  readonly #untell = tellWriters((port) => this.#ports.has(port));

  constructor(uri: string, options: mongo.MongoClientOptions) {
    super(uri, options);
    this.on('connectionCreated', ({ address }) => this.#ports.add(Number(address.split(':').at(-1))));
    this.on('topologyClosed', () => {
      if (this.#closed) return;
      // A connection that fails again is told of by the same event.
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

/**
 * One way to speak to the store, whoever speaks: what is written is on disk at a majority when it answers. Connects at
 * the first use; an address that cannot be parsed throws at once.
 */
export const openClient = (
  uri: string,
  { serverSelectionTimeoutMs, maxPoolSize }: { serverSelectionTimeoutMs: number; maxPoolSize: number },
): mongo.MongoClient =>
  new LastingClient(uri, {
    serverSelectionTimeoutMS: serverSelectionTimeoutMs,
    connectTimeoutMS: serverSelectionTimeoutMs,
    socketTimeoutMS: 8_000,
    maxPoolSize,
    writeConcern: { w: 'majority', journal: true },
    readPreference: 'primary',
    ignoreUndefined: true,
  });
