import { randomBytes } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import { houseTenant, type Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import pLimit from 'p-limit';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import type { SecretRepository } from '../secret/named.ts';
import {
  type Connection,
  type Contents,
  isDamaged,
  isUnavailable,
  randomName,
  storageSecret,
} from './content.ts';
import { isDocumentText, moveAttachment, storageOf } from './move.ts';
import type {
  BucketSettings,
  Cleaned,
  FileReport,
  Operator,
  Progress,
  StorageKind,
  StorageSettings,
  StorageStatus,
} from './storage-port.ts';

type Row = Rows['attachments'];

const filesAtOnce = 4;
const sampleSize = 5;
/** Far longer than any upload takes to get its row. */
const orphanAgeMs = 86_400_000;
const inBucket = { objectKey: { $exists: true } };

const locationOf = ({ endpoint, bucket, prefix }: BucketSettings): string =>
  [endpoint, bucket, prefix].filter(Boolean).join('/');

/** One query for each page, because a cursor would time out while large files are copied. */
async function* allPages(rows: Collections): AsyncGenerator<Row[]> {
  for (let after: string | undefined = ''; after !== undefined;) {
    const page: Row[] = await rows.attachments
      .find({ _id: { $gt: after } })
      .sort({ _id: 1 })
      .limit(200)
      .toArray();
    yield page;
    after = page.at(-1)?._id;
  }
}

/** Counts the files for which `work` returns true. A damaged file is listed; any other failure stops the run. */
const forEachFile = async (
  pages: AsyncIterable<Row[]> | Row[][],
  work: (row: Row) => Promise<boolean>,
  { signal, onProgress }: Progress = {},
): Promise<FileReport> => {
  const report: FileReport = { files: 0, bytes: 0, damaged: [] };
  const limit = pLimit(filesAtOnce);
  const failures: unknown[] = [];
  const handle = async (row: Row): Promise<void> => {
    try {
      signal?.throwIfAborted();
      if (failures.length > 0 || !(await work(row))) return;
      report.files += 1;
      report.bytes += row.meta.bytes;
      onProgress?.(report);
    } catch (error) {
      if (isDamaged(error)) report.damaged.push({ id: row._id, error: error.message });
      else failures.push(error);
    }
  };
  for await (const page of pages) {
    await Promise.all(page.map((row) => limit(handle, row)));
    if (failures.length > 0) throw failures[0];
  }
  return report;
};

const testAccess = async ({ settings: { folder }, bucket }: Connection): Promise<void> => {
  const key = `${folder}/${randomName()}`;
  const written = randomBytes(64);
  await bucket.list(folder);
  await bucket.put(key, written);
  const read = await bucket.get(key);
  await bucket.remove(key);
  if (!read || !written.equals(read)) throw new DomainError('request.invalid', msg('attachment.bucketTest'));
};

/** Aliyun OSS and Tencent COS accept a bucket only as a subdomain, and most self-hosted servers only as a path. */
const inEitherStyle = async (given: StorageSettings): Promise<Connection> => {
  const { openBucket, reasonOf } = await import('./bucket.ts');
  const reasons = { path: '', subdomain: '' };
  for (const virtualHost of [given.virtualHost, !given.virtualHost]) {
    const settings = { ...given, virtualHost };
    const connection = { settings, bucket: openBucket(settings) };
    try {
      await testAccess(connection);
      return connection;
    } catch (error) {
      if (!isUnavailable(error) || !(error.cause instanceof Error)) throw error;
      reasons[virtualHost ? 'subdomain' : 'path'] = reasonOf(error.cause);
    }
  }
  throw new DomainError('store.unavailable', msg('attachment.bucketRefused', reasons));
};

/** Where the attachments of all tenants are stored. For the operator; no route exposes it. */
export const attachmentStorage = (context: StoreContext, contents: Contents, secrets: SecretRepository) => {
  const { rows, transact, now } = context;
  const save = (by: Omit<Scope, 'tenant'>, settings: StorageSettings, reason: string) =>
    secrets.put(
      { ...by, tenant: houseTenant },
      { name: storageSecret, value: JSON.stringify(settings), reason },
    );
  const someObjects = (): Promise<Row[]> => rows.attachments.find(inBucket).limit(sampleSize).toArray();
  const isReadable = async (row: Row): Promise<boolean> => (await contents.read(row)) !== undefined;
  return {
    async status(): Promise<StorageStatus> {
      const settings = await contents.settings();
      const counts = { mongodb: { files: 0, bytes: 0 }, s3: { files: 0, bytes: 0 } };
      for await (const row of rows.attachments.find(
        {},
        { projection: { 'objectKey': 1, 'meta.bytes': 1 } },
      )) {
        counts[storageOf(row)].files += 1;
        counts[storageOf(row)].bytes += row.meta.bytes;
      }
      return { target: settings?.target ?? 'mongodb', location: settings && locationOf(settings), ...counts };
    },
    /** Tests the settings, with the other addressing style if necessary, then saves them for all processes. Moves nothing. */
    async connect(by: Operator, given: BucketSettings): Promise<void> {
      const old = await contents.settings();
      const { settings, bucket } = await inEitherStyle({
        ...given,
        folder: old?.folder ?? randomName(),
        target: old?.target ?? 'mongodb',
      });
      if (old && locationOf(old) !== locationOf(settings)) {
        const { damaged } = await forEachFile(
          allPages(rows),
          async (row) => storageOf(row) === 's3' && Boolean(await contents.readCopy(row, bucket)),
        );
        if (damaged.length > 0)
          throw new DomainError('request.invalid', msg('attachment.otherBucket', { count: damaged.length }));
      }
      await save(by, settings, `Connected ${locationOf(settings)}`);
    },
    async disconnect(by: Operator): Promise<void> {
      if ((await contents.settings())?.target === 's3' || (await someObjects()).length > 0)
        throw new DomainError('request.invalid', msg('attachment.bucketInUse'));
      await secrets.remove({ ...by, tenant: houseTenant }, storageSecret, 'Disconnected the bucket');
    },
    /** Writes new attachments to `target`, and moves the existing ones. Repeat it after an interruption. */
    async move(by: Operator, target: StorageKind, progress?: Progress): Promise<FileReport> {
      const connection = await contents.connection();
      if (target === 's3') await testAccess(connection);
      if (connection.settings.target !== target)
        await save(by, { ...connection.settings, target }, `New attachments are written to ${target}`);
      const moveOne = async (row: Row): Promise<boolean> => {
        if (storageOf(row) === target || (target === 's3' && (await isDocumentText(rows, row)))) return false;
        const bytes = await contents.read(row);
        return (
          bytes !== undefined && moveAttachment(context, contents, { ...by, tenant: row.tenant }, row, bytes)
        );
      };
      return forEachFile(allPages(rows), moveOne, progress);
    },
    /** Reads every attachment and compares its hash. */
    verify: (progress?: Progress): Promise<FileReport> => forEachFile(allPages(rows), isReadable, progress),
    /** Lists the bucket and verifies a few objects. Changes nothing. Undefined if no bucket is in use. */
    async sample(): Promise<(FileReport & { location: string }) | undefined> {
      const objects = await someObjects();
      if (objects.length === 0 && !(await contents.settings())) return undefined;
      const { settings, bucket } = await contents.connection();
      await bucket.list(settings.folder);
      return { ...(await forEachFile([objects], isReadable)), location: locationOf(settings) };
    },
    /** Counts the objects older than a day that no attachment uses, and deletes them if `remove` is set. A legal hold keeps them all. */
    async clean(by: Operator, { remove }: { remove: boolean }): Promise<Cleaned> {
      const { settings, bucket } = await contents.connection();
      const count = { files: 0, bytes: 0 };
      const held: Cleaned['held'] = { files: 0, bytes: 0, tenants: [] };
      let cursor: string | undefined;
      do {
        const page = await bucket.list(settings.folder, cursor);
        const old = page.items.filter(
          ({ key, modifiedAt }) => /^\w+\/[0-9a-f]{32}$/.test(key) && modifiedAt < now() - orphanAgeMs,
        );
        const used = await rows.attachments.distinct('objectKey', {
          objectKey: { $in: old.map(({ key }) => key) },
        });
        for (const { key, bytes } of old.filter((object) => !used.includes(object.key))) {
          // No row says whose the object was, so any vendor's hold keeps it.
          const tenants = await rows.retention.distinct('tenant', { hold: { $type: 'object' } });
          if (tenants.length > 0) held.tenants = tenants;
          else if (remove) await bucket.remove(key);
          const sum = tenants.length > 0 ? held : count;
          sum.files += 1;
          sum.bytes += bytes;
        }
        cursor = page.nextCursor;
      } while (cursor);
      if (remove && count.files > 0) {
        const changes = [{ path: '/removed', old: null, new: count }];
        const noted = {
          type: 'store',
          id: 'bucket',
          action: 'store.bucketCleaned',
          at: now(),
          record: count,
          changes,
        };
        await transact((session) =>
          appendAudit(rows, session, [entryOf({ ...by, tenant: houseTenant }, noted)]),
        );
      }
      return held.files > 0 ? { ...count, held } : count;
    },
  };
};

export type AttachmentStorage = ReturnType<typeof attachmentStorage>;
