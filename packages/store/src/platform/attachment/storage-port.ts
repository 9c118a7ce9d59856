import type { Scope } from '@perennial/domain/scope/rules';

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

export type Operator = Omit<Scope, 'tenant'>;
