import type { Scope } from '@perennial/domain/scope/rules';
import type { Page } from '../core/page.ts';

export type StorageKind = 'mongodb' | 's3';

export type BucketSettings = {
  endpoint: string;
  region: string;
  bucket: string;
  /** Without slashes at its ends. May be empty. */
  prefix: string;
  /** Addresses the bucket as a subdomain of the endpoint. */
  virtualHost: boolean;
  accessKeyId: string;
  secretAccessKey: string;
};

export type StorageSettings = BucketSettings & {
  /** Random, so that installations that share a bucket never list each other's objects. */
  folder: string;
  /** Where new attachments are written. */
  target: StorageKind;
};

/** Keys are relative to the prefix. @throws DomainError `store.unavailable` */
export interface Bucket {
  put(key: string, bytes: Uint8Array): Promise<void>;
  get(key: string): Promise<Uint8Array | undefined>;
  remove(key: string): Promise<void>;
  list(folder: string, cursor?: string): Promise<Page<{ key: string; bytes: number; modifiedAt: number }>>;
}

export type FileCount = { files: number; bytes: number };

/** `held`: the unused objects that were kept, and the tenants whose legal holds keep them. */
export type Cleaned = FileCount & { held?: FileCount & { tenants: string[] } };

/** `id`: `{tenant}/{sha256}`. */
export type DamagedFile = { id: string; error: string };

/** The counts are of the files that succeeded. */
export type FileReport = FileCount & { damaged: DamagedFile[] };

export type StorageStatus = Record<StorageKind, FileCount> & {
  target: StorageKind;
  location?: string | undefined;
};

export type Progress = { signal?: AbortSignal; onProgress?: (report: FileReport) => void };

type Operator = Omit<Scope, 'tenant'>;

/** Where the attachments of all tenants are stored. For the operator; no route exposes it. */
export interface AttachmentStorage {
  status(): Promise<StorageStatus>;
  /** Tests the settings, with the other addressing style if necessary, then saves them for all processes. Moves nothing. */
  connect(by: Operator, settings: BucketSettings): Promise<void>;
  disconnect(by: Operator): Promise<void>;
  /** Writes new attachments to `target`, and moves the existing ones. Repeat it after an interruption. */
  move(by: Operator, target: StorageKind, progress?: Progress): Promise<FileReport>;
  /** Reads every attachment and compares its hash. */
  verify(progress?: Progress): Promise<FileReport>;
  /** Lists the bucket and verifies a few objects. Changes nothing. Undefined if no bucket is in use. */
  sample(): Promise<(FileReport & { location: string }) | undefined>;
  /** Counts the objects older than a day that no attachment uses, and deletes them if `remove` is set. A legal hold keeps them all. */
  clean(by: Operator, options: { remove: boolean }): Promise<Cleaned>;
}
