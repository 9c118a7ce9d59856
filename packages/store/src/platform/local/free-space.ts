import { openClient } from '../../core/client.ts';

/** Free bytes on the disk of the MongoDB server at `uri`; undefined where it does not report them. */
export const serverFreeBytes = async (uri: string): Promise<number | undefined> => {
  const client = openClient(uri, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 1 });
  try {
    const { fsTotalSize, fsUsedSize } = await client.db().stats();
    return fsTotalSize > 0 ? fsTotalSize - fsUsedSize : undefined;
  } finally {
    await client.close();
  }
};
