/** `perennial storage`: where the attachments of all vendors are kept. */

import { houseTenant } from '@perennial/domain/scope/rules';
import type { AttachmentStorage } from '@perennial/store/platform/attachment/storage';
import type {
  BucketSettings,
  Cleaned,
  FileCount,
  FileReport,
  Progress,
  StorageKind,
  StorageStatus,
} from '@perennial/store/platform/attachment/storage-port';
import { z } from 'zod';
import type { RunOptions } from '../backup/installation.ts';
import { damagedLines } from '../backup/report.ts';
import { OperatorFailure } from '../failure.ts';
import { resolveTarget } from '../target.ts';
import { operatorScope, withStore } from '../vendor/with-store.ts';

const progressEveryMs = 5_000;
const checkBucket = 'check the endpoint, region, bucket and credentials, then run this command again';

const bucketSchema = z.object({
  endpoint: z
    .string()
    .regex(
      /^https?:\/\/[\w.:[\]-]+\/?$/,
      '--endpoint needs a URL without a path or credentials, such as https://s3.example.com',
    )
    .transform((url) => url.replace(/\/$/, '')),
  region: z
    .string()
    .regex(/^[\w-]+$/, '--region needs a name such as cn-north-1')
    .default('us-east-1'),
  bucket: z
    .string()
    .regex(
      /^[a-z\d][a-z\d.-]{1,61}[a-z\d]$/,
      '--bucket needs 3 to 63 lower-case letters, digits, dots or hyphens',
    ),
  prefix: z
    .string()
    .regex(/^([\w-]+\/)*[\w-]*$/, '--prefix needs a relative path such as perennial/production')
    .transform((path) => path.replace(/\/$/, ''))
    .default(''),
  virtualHost: z.boolean().default(false),
  accessKeyId: z.string().trim().min(1, '--access-key-id is empty'),
  secretAccessKey: z.string().trim().min(1, 'The secret access key is empty'),
});

const parseBucket = (given: z.input<typeof bucketSchema>): BucketSettings => {
  const { data, error } = bucketSchema.safeParse(given);
  if (!error) return data;
  throw new OperatorFailure(
    error.issues.map(({ message }) => message).join('\n'),
    'see `perennial storage connect --help`',
  );
};

const sizeOf = ({ files, bytes }: FileCount): string => `${files} (${(bytes / 1e6).toFixed(1)} MB)`;

const progressOf = ({ signal, log }: RunOptions): Progress => {
  let loggedAt = Date.now();
  return {
    signal,
    onProgress(report) {
      if (Date.now() - loggedAt < progressEveryMs) return;
      loggedAt = Date.now();
      log(`Attachments so far: ${sizeOf(report)}`);
    },
  };
};

const withStorage = <T>(
  options: RunOptions,
  work: (storage: AttachmentStorage) => Promise<T>,
  ifRefused = checkBucket,
): Promise<T> =>
  withStore(
    resolveTarget(options),
    { 'store.unavailable': checkBucket, 'request.invalid': ifRefused },
    (store) => work(store.attachmentStorage),
  );

export const status = (options: RunOptions): Promise<StorageStatus> =>
  withStorage(options, (storage) => storage.status());

export const connect = (options: RunOptions, given: z.input<typeof bucketSchema>): Promise<void> => {
  const settings = parseBucket(given);
  return withStorage(options, (storage) => storage.connect(operatorScope(houseTenant), settings));
};

export const disconnect = (options: RunOptions): Promise<void> =>
  withStorage(
    options,
    (storage) => storage.disconnect(operatorScope(houseTenant)),
    'run `perennial storage move --to mongodb` first',
  );

export const move = (options: RunOptions, to: StorageKind): Promise<FileReport> =>
  withStorage(options, (storage) => storage.move(operatorScope(houseTenant), to, progressOf(options)));

export const verify = (options: RunOptions): Promise<FileReport> =>
  withStorage(options, (storage) => storage.verify(progressOf(options)));

export const clean = (options: RunOptions, remove: boolean): Promise<Cleaned> =>
  withStorage(options, (storage) => storage.clean(operatorScope(houseTenant), { remove }));

export const statusText = ({ location, target, mongodb, s3 }: StorageStatus): string =>
  [
    `Bucket: ${location ?? 'none'}`,
    `Attachments in MongoDB: ${sizeOf(mongodb)}`,
    `Attachments in S3: ${sizeOf(s3)}`,
    `New attachments are written to ${target === 's3' ? 'S3' : 'MongoDB'}.`,
    ...(location && target !== 's3' ? ['To use the bucket, run `perennial storage move --to s3`.'] : []),
  ].join('\n');

export const reportText = (done: 'moved' | 'verified', report: FileReport): string =>
  [`Attachments ${done}: ${sizeOf(report)}`, ...damagedLines(report.damaged)].join('\n');

const unusedText = (count: FileCount, isRemoved: boolean): string => {
  if (isRemoved) return `Unused objects deleted: ${sizeOf(count)}`;
  return `Unused objects older than a day: ${sizeOf(count)}${count.files > 0 ? '\nAdd --yes to delete them.' : ''}`;
};

export const cleanText = ({ held, ...count }: Cleaned, isRemoved: boolean): string =>
  [
    unusedText(count, isRemoved),
    ...(held ? [`Kept under the legal hold of ${held.tenants.join(', ')}: ${sizeOf(held)}`] : []),
  ].join('\n');
