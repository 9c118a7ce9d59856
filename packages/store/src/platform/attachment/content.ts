/** Reads and writes the bytes of attachments, in MongoDB or in the bucket. */
import { randomBytes } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import { houseTenant } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { sha256 } from '../../core/hash.ts';
import type { Rows } from '../../core/rows.ts';
import type { DataKeyRing } from '../secret/key-ring.ts';
import type { SecretRepository } from '../secret/named.ts';
import type { Bucket } from './bucket.ts';
import { readChunks } from './chunks.ts';
import { decryptObject, encryptObject } from './encryption.ts';
import type { StorageSettings } from './storage-port.ts';

type Row = Rows['attachments'];

/** The system tenant's secret that holds the `StorageSettings`. All processes see a change at their next access. */
export const storageSecret = 'ATTACHMENT_STORAGE';

export const randomName = (): string => randomBytes(16).toString('hex');

export const isDamaged = (error: unknown): error is DomainError =>
  error instanceof DomainError && error.code === 'attachment.damaged';

export const isUnavailable = (error: unknown): error is DomainError =>
  error instanceof DomainError && error.code === 'store.unavailable';

export type Connection = { settings: StorageSettings; bucket: Bucket };

export interface Contents {
  settings(): Promise<StorageSettings | undefined>;
  /** @throws DomainError if no bucket is connected. */
  connection(): Promise<Connection>;
  /** Returns the new object's key. Keys are never reused, so a late deletion cannot hit a newer upload. */
  upload(file: Pick<Row, '_id' | 'tenant'>, bytes: Uint8Array): Promise<string>;
  /** Reads exactly the copy that `row` names. @throws DomainError `attachment.damaged` */
  readCopy(row: Row, bucket?: Bucket): Promise<Buffer>;
  /** Follows a concurrent move, and returns undefined after a concurrent deletion. */
  read(row: Row): Promise<Buffer | undefined>;
}

export const attachmentContents = (
  { rows }: StoreContext,
  keys: DataKeyRing,
  secrets: SecretRepository,
): Contents => {
  let cached: { text: string; bucket: Bucket } | undefined;
  const contents: Contents = {
    async settings() {
      const text = await secrets.read(houseTenant, storageSecret);
      return text === undefined ? undefined : JSON.parse(text);
    },
    async connection() {
      const settings = await contents.settings();
      if (!settings) throw new DomainError('store.unavailable', msg('attachment.noBucket'));
      const { openBucket } = await import('./bucket.ts');
      const text = JSON.stringify(settings);
      if (cached?.text !== text) cached = { text, bucket: openBucket(settings) };
      return { settings, bucket: cached.bucket };
    },
    async upload({ _id, tenant }, bytes) {
      const { settings, bucket } = await contents.connection();
      const objectKey = `${settings.folder}/${randomName()}`;
      await bucket.put(objectKey, encryptObject(await keys.active(tenant), _id, bytes));
      return objectKey;
    },
    async readCopy(row, bucket) {
      const { _id, objectKey, meta } = row;
      const file = { hash: meta.sha256, storage: objectKey ? `S3 (${objectKey})` : 'MongoDB' };
      const object = objectKey && (await (bucket ?? (await contents.connection()).bucket).get(objectKey));
      const chunks = objectKey ? undefined : await readChunks(rows, row);
      if (!object && !chunks) throw new DomainError('attachment.damaged', msg('attachment.lost', file));
      const bytes = object ? await decryptObject(keys, _id, object) : chunks;
      if (!bytes || sha256(bytes) !== meta.sha256)
        throw new DomainError('attachment.damaged', msg('attachment.corrupted', file));
      return bytes;
    },
    async read(row) {
      try {
        return await contents.readCopy(row);
      } catch (error) {
        const current = await rows.attachments.findOne({ _id: row._id });
        if (!current) return undefined;
        if (current.objectKey === row.objectKey) throw error;
        return contents.read(current);
      }
    },
  };
  return contents;
};
