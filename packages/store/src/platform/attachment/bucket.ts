/** A bucket of an S3-compatible server. Import this module lazily: the SDK takes memory that most installations save. */
import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  NoSuchKey,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Page } from '../../core/page.ts';
import type { BucketSettings } from './storage-port.ts';

const timeoutMs = 120_000;

/** Everything is explicit, so that the SDK never looks for credentials or a region at a metadata address. */
const clientOf = ({
  endpoint,
  region,
  virtualHost,
  accessKeyId,
  secretAccessKey,
}: BucketSettings): S3Client =>
  new S3Client({
    endpoint,
    region,
    credentials: { accessKeyId, secretAccessKey },
    forcePathStyle: !virtualHost,
    defaultsMode: 'standard',
    useFipsEndpoint: false,
    useDualstackEndpoint: false,
    maxAttempts: 2,
    requestHandler: { connectionTimeout: 3_000, socketTimeout: 10_000 },
    // Not every compatible server accepts the SDK's checksums, and the encryption authenticates each object anyway.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
  });

/** Only the error's code: its text may name an internal host, and customers see this message. */
export const reasonOf = (cause: Error): string => ('code' in cause ? String(cause.code) : cause.name);

const fail = (cause: unknown): never => {
  if (!(cause instanceof Error)) throw cause;
  throw new DomainError(
    'store.unavailable',
    msg('attachment.bucketFailed', { reason: reasonOf(cause) }),
    { retryAfterS: 5 },
    { cause },
  );
};

/** Keys are relative to the prefix. @throws DomainError `store.unavailable` */
export const openBucket = (settings: BucketSettings) => {
  const client = clientOf(settings);
  const root = settings.prefix === '' ? '' : `${settings.prefix}/`;
  const locate = (key: string) => ({ Bucket: settings.bucket, Key: root + key });
  const limit = () => ({ abortSignal: AbortSignal.timeout(timeoutMs) });
  return {
    async put(key: string, bytes: Uint8Array): Promise<void> {
      await client.send(new PutObjectCommand({ ...locate(key), Body: bytes }), limit()).catch(fail);
    },
    async get(key: string): Promise<Uint8Array | undefined> {
      try {
        const { Body } = await client.send(new GetObjectCommand(locate(key)), limit());
        return await Body?.transformToByteArray();
      } catch (error) {
        return error instanceof NoSuchKey ? undefined : fail(error);
      }
    },
    async remove(key: string): Promise<void> {
      await client.send(new DeleteObjectCommand(locate(key)), limit()).catch(fail);
    },
    async list(
      folder: string,
      cursor?: string,
    ): Promise<Page<{ key: string; bytes: number; modifiedAt: number }>> {
      const request = { Bucket: settings.bucket, Prefix: `${root}${folder}/`, ContinuationToken: cursor };
      const page = await client.send(new ListObjectsV2Command(request), limit()).catch(fail);
      const items = (page.Contents ?? []).map(({ Key = '', Size = 0, LastModified }) => ({
        key: Key.slice(root.length),
        bytes: Size,
        modifiedAt: LastModified?.getTime() ?? Number.POSITIVE_INFINITY,
      }));
      return { items, nextCursor: page.IsTruncated ? page.NextContinuationToken : undefined };
    },
  };
};

export type Bucket = ReturnType<typeof openBucket>;
