/** Unpacks an audit bundle. It came over the network, so no entry may lead out of the target folder. */
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';

export type Unpacked = { path: string; bytes: Uint8Array };

const plainName = /^(?!.*(?:^|\/)\.)[A-Za-z0-9._-]+(?:\/[A-Za-z0-9._-]+)*$/;
const endOfArchive = Buffer.alloc(1_024);

/** @throws Error if the archive is truncated, or holds anything but regular files with plain names. */
export const untar = async (archive: Uint8Array): Promise<Unpacked[]> => {
  const bytes = gunzipSync(archive);
  if (!bytes.subarray(-endOfArchive.length).equals(endOfArchive)) throw new Error('the archive is cut short');
  const entries = (await import('tar-stream')).extract();
  entries.end(bytes);
  const files: Unpacked[] = [];
  for await (const entry of entries) {
    const { name, type } = entry.header;
    if (!plainName.test(name) || type !== 'file') throw new Error(`the archive holds ${name}`);
    files.push({ path: name, bytes: await buffer(entry) });
  }
  return files;
};
