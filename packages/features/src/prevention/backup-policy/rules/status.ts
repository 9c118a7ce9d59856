import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { msOf } from '@perennial/domain/contracts/contract/duration/parse';
import type { BackupPolicy, RepositoryEvidence } from '../records.ts';

/** `passedAt`: when the site's last drill that passed ended. */
export const drillDueAt = ({ settings, openedAt }: BackupPolicy, passedAt = openedAt): number =>
  passedAt + settings.drillEveryDays * dayMs;

export const backupProblems = [
  'noEvidence',
  'failed',
  'late',
  'archiveStale',
  'repositoryStale',
  'notEncrypted',
  'archiveUnknown',
  'encryptionUnknown',
  'retentionShort',
  'retentionUnknown',
] as const;
export type BackupProblem = (typeof backupProblems)[number];

export type BackupStatus = {
  /** The first problem, which is the worst. */
  state: BackupProblem | 'ok';
  problems: BackupProblem[];
  staleRepositories?: number[];
  /** When the next good backup must have finished. */
  dueAt: number;
  needsTicket: boolean;
};

/** A repository that works must not hide one that has stopped, typically the copy off site. */
const isStale = (
  { rpo, maxBackupAge = rpo, repositories }: BackupPolicy['settings'],
  { key, listedAt, lastGoodAt = listedAt, archive }: RepositoryEvidence,
  now: number,
): boolean => {
  const own = repositories?.[key];
  if (own === false) return false;
  const hasOldWal = archive && archive.seenAt > Math.max(archive.since, lastGoodAt) + msOf(own ?? rpo);
  return now > lastGoodAt + msOf(own ?? maxBackupAge) || hasOldWal === true;
};

export const backupStatus = ({ settings, evidence, openedAt }: BackupPolicy, now: number): BackupStatus => {
  const dueAt = (evidence?.lastGoodAt ?? openedAt) + msOf(settings.maxBackupAge ?? settings.rpo);
  const late = now > dueAt;
  if (!evidence || (evidence.backups.length === 0 && evidence.error === undefined))
    return { state: 'noEvidence', problems: ['noEvidence'], dueAt, needsTicket: late };
  const { backups, error, encrypted, repositories = [], firstAt = now } = evidence;
  const stale = late ? [] : repositories.filter((one) => isStale(settings, one, now));
  const kept = repositories.flatMap((one) => (stale.includes(one) ? [] : (one.oldestKeptAt ?? [])));
  const oldestKeptAt = kept.length > 0 ? Math.min(...kept) : evidence.oldestKeptAt;
  const failed = error !== undefined || backups[0]?.ok === false;
  const keepSince = settings.retentionDays === undefined ? undefined : now - settings.retentionDays * dayMs;
  const rpoMs = msOf(settings.rpo);
  // Between two backups, only archived WAL keeps the recovery point within the RPO.
  const archive = late ? undefined : evidence.archive;
  const coveredUntil = Math.max(archive?.since ?? 0, evidence.lastGoodAt ?? 0) + rpoMs;
  const archiveStale = archive !== undefined && archive.seenAt > coveredUntil;
  const has: Partial<Record<BackupProblem, boolean>> = {
    failed,
    late,
    archiveStale,
    repositoryStale: stale.length > 0 && !archiveStale,
    archiveUnknown: archive !== undefined && !archiveStale && now > coveredUntil,
    notEncrypted: settings.encrypted && encrypted === false,
    encryptionUnknown: settings.encrypted && encrypted === undefined,
    // A repository that is younger than the retention period cannot cover it yet.
    retentionShort: keepSince !== undefined && (oldestKeptAt ?? 0) > Math.max(keepSince, firstAt),
    retentionUnknown: keepSince !== undefined && oldestKeptAt === undefined,
  };
  const problems = backupProblems.filter((problem) => has[problem]);
  return {
    state: problems[0] ?? 'ok',
    problems,
    ...(has.repositoryStale && { staleRepositories: stale.map(({ key }) => key) }),
    dueAt,
    needsTicket: failed || late || archiveStale || stale.length > 0,
  };
};
