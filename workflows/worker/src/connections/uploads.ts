/** Copies an upload from the store into a local folder, from which it is read like any other files. */
import { createHash } from 'node:crypto';
import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { setupFault } from '@perennial/connectors/database/source-error';
import type { UploadedFile } from '@perennial/domain/delivery/migration/upload/parts';
import type { Store } from '@perennial/features/store';
import { msg } from '@perennial/messages/message';

export type UploadCache = {
  folderOf: (tenant: string, upload: string) => Promise<string>;
  /** Removes the copies that no step has asked for in a day. */
  sweep: (now: number) => Promise<void>;
};

const keptMs = 86_400_000;

export const uploadCache = (uploads: Store['sourceUploads'], root: string): UploadCache => {
  const copying = new Map<string, Promise<void>>();

  async function* checked(tenant: string, file: UploadedFile): AsyncGenerator<Buffer> {
    const hash = createHash('sha256');
    for await (const part of await uploads.read(tenant, file)) {
      hash.update(part);
      yield part;
    }
    if (hash.digest('hex') !== file.sha256)
      throw setupFault(msg('source.uploadIncomplete', { name: file.name }));
  }

  const copy = async (tenant: string, files: readonly UploadedFile[], folder: string): Promise<void> => {
    if (existsSync(folder)) return utimes(folder, new Date(), new Date());
    await mkdir(root, { recursive: true, mode: 0o700 });
    const partial = await mkdtemp(join(root, 'partial-'));
    try {
      for (const file of files)
        await pipeline(checked(tenant, file), createWriteStream(join(partial, file.name)));
      await rename(partial, folder);
    } catch (error) {
      await rm(partial, { recursive: true, force: true });
      // Another worker on this machine may have been quicker.
      if (!existsSync(folder)) throw error;
    }
  };

  return {
    folderOf: async (tenant, upload) => {
      const files = await uploads.list(tenant, upload);
      if (files.length === 0) throw setupFault(msg('upload.notFound', { upload }));
      const partial = files.find(({ sha256 }) => sha256 === undefined);
      if (partial) throw setupFault(msg('source.uploadIncomplete', { name: partial.name }));
      const folder = join(root, createHash('sha256').update(JSON.stringify(files)).digest('hex'));
      const copied = copying.get(folder) ?? copy(tenant, files, folder).finally(() => copying.delete(folder));
      copying.set(folder, copied);
      await copied;
      return folder;
    },
    sweep: async (now) => {
      for (const name of existsSync(root) ? await readdir(root) : []) {
        const folder = join(root, name);
        if (now - (await stat(folder)).mtimeMs > keptMs) await rm(folder, { recursive: true, force: true });
      }
    },
  };
};
