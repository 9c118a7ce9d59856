import { hasCode, withClient } from '../../core/bulk-client.ts';

/** `kernel` and `maxOpenFiles` are reported on Linux only. */
export type ServerHost = { version: string; kernel?: string; maxOpenFiles?: number };

const unauthorized = 13;

/** Describes the machine of MongoDB's primary. Returns undefined if the account lacks the privilege `hostInfo`. */
export const serverHost = (uri: string): Promise<ServerHost | undefined> =>
  withClient(uri, async (client) => {
    const admin = client.db('admin');
    try {
      const { extra } = await admin.command({ hostInfo: 1 });
      const { version } = await admin.command({ buildInfo: 1 });
      return { version, kernel: extra?.kernelVersion, maxOpenFiles: extra?.maxOpenFiles };
    } catch (error) {
      if (hasCode(error, unauthorized)) return undefined;
      throw error;
    }
  });

/** Needs no privilege. */
export const serverVersion = (uri: string): Promise<string> =>
  withClient(uri, async (client) => (await client.db('admin').command({ buildInfo: 1 })).version);
