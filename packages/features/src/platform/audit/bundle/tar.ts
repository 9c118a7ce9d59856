import { Readable } from 'node:stream';
import { pack } from 'tar-stream';
import type { BundleFile } from './tiles.ts';

/** Streams files as a tar archive. A failure of `files` fails the stream, so that half an archive never looks whole. */
export const tarOf = (files: AsyncIterable<BundleFile>, now: number): Readable => {
  const archive = pack();
  const write = async (): Promise<void> => {
    for await (const { path, bytes } of files)
      await new Promise<void>((resolve, reject) => {
        const header = { name: path, mtime: new Date(now), mode: 0o644 };
        archive.entry(header, bytes, (error) => (error ? reject(error) : resolve())).on('error', reject);
      });
    archive.finalize();
  };
  write().catch((error: Error) => archive.destroy(error));
  return Readable.from(archive, { objectMode: false });
};
