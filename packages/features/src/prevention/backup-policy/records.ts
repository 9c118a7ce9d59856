import { labelsOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { PolicySettings } from './model.ts';

export type Backup = { id: string; finishedAt: number; ok: boolean; detail?: string | undefined };

export type BackupEvidence = {
  receivedAt: number;
  /** The newest first. */
  backups: Backup[];
  /** When the first and the last good backup that were ever reported finished. */
  firstAt?: number | undefined;
  lastGoodAt?: number | undefined;
  oldestKeptAt?: number | undefined;
  encrypted?: boolean | undefined;
  /** The newest archived WAL segment: it was there at `since`, and was still the newest at `seenAt`. */
  archive?: { position: string; since: number; seenAt: number } | undefined;
  /** What pgBackRest says is wrong with the repository. */
  error?: string | undefined;
  /** Each by itself, if pgBackRest has several. */
  repositories?: RepositoryEvidence[] | undefined;
};

/** `listedAt`: when it was first reported. */
export type RepositoryEvidence = Pick<BackupEvidence, 'lastGoodAt' | 'oldestKeptAt' | 'archive'> & {
  key: number;
  listedAt: number;
};

/** Its id is the site's. */
export type BackupPolicy = StoredRecord & {
  id: string;
  customer: string;
  settings: PolicySettings;
  evidence?: BackupEvidence;
  /** Of the secret in the URL to which the backup job reports. */
  tokenHash?: string;
  /** Set while backups are late or failing. */
  ticket?: string | undefined;
  /** How many such tickets have ended. */
  episodes: number;
};

export const backupPolicy: RecordType<BackupPolicy> = {
  name: 'backup-policy',
  path: 'backup-policies',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions: { read: 'recovery.read', write: 'recovery.write' },
  sortBy: 'id',
  labels: labelsOf('backupPolicy', en, zhCN),
  isOpen: () => true,
};

export const records = { backupPolicies: backupPolicy };
