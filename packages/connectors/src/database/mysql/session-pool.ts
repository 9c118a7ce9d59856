import { type AsClient, actAsClient } from './as-client.ts';
import { endSession, type MysqlSession, openSession } from './session.ts';

/** Sessions are opened as they are needed and kept for the next use; one that was lost is not given out again. */
export class SessionPool {
  readonly #connectionString: string;
  readonly #asClient: AsClient | undefined;
  readonly #idle = new Set<MysqlSession>();

  constructor(connectionString: string, asClient?: AsClient) {
    this.#asClient = asClient;
    this.#connectionString = connectionString;
  }

  /** Pass `whole` only if the result was read to the end; otherwise the session is destroyed. */
  async take(): Promise<{ client: MysqlSession; giveBack: (whole: boolean) => void }> {
    const [kept] = this.#idle;
    if (kept !== undefined) this.#idle.delete(kept);
    const client = kept ?? (await this.#open());
    return {
      client,
      giveBack: (whole) => {
        if (whole) this.#idle.add(client);
        else client.destroy();
      },
    };
  }

  async use<T>(work: (client: MysqlSession) => Promise<T>): Promise<T> {
    const { client, giveBack } = await this.take();
    let whole = false;
    try {
      const result = await work(client);
      whole = true;
      return result;
    } finally {
      giveBack(whole);
    }
  }

  async close(): Promise<void> {
    const idle = [...this.#idle];
    this.#idle.clear();
    await Promise.all(idle.map(endSession));
  }

  async #open(): Promise<MysqlSession> {
    const { client } = await openSession(this.#connectionString);
    const drop = () => void this.#idle.delete(client);
    client.on('error', drop);
    client.on('end', drop);
    try {
      if (this.#asClient) await actAsClient(client, this.#asClient);
    } catch (error) {
      client.destroy();
      throw error;
    }
    return client;
  }
}
