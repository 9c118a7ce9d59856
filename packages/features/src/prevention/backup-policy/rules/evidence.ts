/** Reads what a site reports of its backups. Reports may repeat and arrive out of order. */

import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import type { PolicySettings, pgBackRestInfo, plainReport } from '../model.ts';
import type { BackupEvidence, RepositoryEvidence } from '../records.ts';

export type BackupReport = Pick<BackupEvidence, 'backups' | 'oldestKeptAt' | 'encrypted' | 'error'> & {
  /** `archivedBy`: the end of the backup that wrote this segment, if one did. */
  wal?: { position: string; archivedBy: number | undefined } | undefined;
  repositories?: (BackupReport & { key: number })[];
};

type Stanza = z.output<typeof pgBackRestInfo>[number];

/** Hourly backups of more than a quarter, which its report counts. */
const kept = 2_500;
export const clockSkewMs = 5 * 60_000;

export const fromPlain = (report: z.output<typeof plainReport>): BackupReport => {
  const {
    status,
    finishedAt,
    id = new Date(finishedAt).toISOString(),
    detail,
    encrypted,
    oldestKeptAt,
  } = report;
  return { backups: [{ id, finishedAt, ok: status === 'ok', detail }], encrypted, oldestKeptAt };
};

/** A position sorts as text. It starts with PostgreSQL's major version, because an upgrade resets the timeline. */
const walOf = ({ archive = [], backup }: Stanza): BackupReport['wal'] => {
  const position = archive
    .flatMap(({ id, max }) => (max ? `${id.replace(/-.*/, '').replace(/^9\./, '09.')}/${max}` : []))
    .toSorted()
    .at(-1);
  if (position === undefined) return undefined;
  const writer = backup.findLast((one) => position.endsWith(`/${one.archive?.stop}`));
  return { position, archivedBy: writer && writer.timestamp.stop * 1_000 };
};

const nextArchive = (
  old: BackupEvidence['archive'],
  { wal }: BackupReport,
  now: number,
): BackupEvidence['archive'] => {
  if (!wal) return old;
  // A repository that was created anew starts at a lower position, with a newer backup.
  if (old && wal.position <= old.position && (wal.archivedBy ?? 0) <= old.since)
    return { ...old, seenAt: now };
  return { position: wal.position, since: wal.archivedBy ?? now, seenAt: now };
};

/** pgBackRest lists no failed backups, so the job adds its exit code. */
export const withExitCode = (report: BackupReport, code: number, now: number): BackupReport => {
  if (code === 0) return report;
  const failure = {
    id: new Date(now).toISOString(),
    finishedAt: now,
    ok: false,
    detail: `exit code ${code}`,
  };
  return { ...report, backups: [...report.backups, failure] };
};

/** Of the repositories `repo` together. Old versions of pgBackRest list none, and have one. */
const reportOf = (stanza: Stanza, repo: Stanza['repo']): BackupReport => {
  const isInside = ({ database }: Pick<Stanza['backup'][number], 'database'>): boolean =>
    repo.length === stanza.repo.length || repo.some(({ key }) => key === database?.['repo-key']);
  const backup = stanza.backup.filter(isInside);
  const backups = backup.map(({ label, error, timestamp }) => ({
    id: label,
    finishedAt: timestamp.stop * 1_000,
    ok: !error,
    ...(error && { detail: 'page checksum errors' }),
  }));
  const parts = stanza.repo.length > 1 ? repo : [stanza];
  const errors = parts
    .filter(({ status }) => status.code !== 0)
    .map(({ status, ...part }) => {
      const text = status.message ?? `status ${status.code}`;
      return 'key' in part ? `repo${part.key}: ${text}` : text;
    });
  const ciphers = parts.flatMap(({ cipher }) => cipher ?? []);
  return {
    backups,
    wal: walOf({ ...stanza, backup, archive: stanza.archive?.filter(isInside) }),
    oldestKeptAt: backups.length === 0 ? undefined : Math.min(...backups.map(({ finishedAt }) => finishedAt)),
    // `mixed` means that one of the repositories is not encrypted.
    encrypted: ciphers.length === 0 ? undefined : ciphers.every((one) => one !== 'none' && one !== 'mixed'),
    error: errors.join('; ').slice(0, 500) || undefined,
  };
};

/** @throws DomainError `request.invalid` if it has several stanzas and the policy names none. */
export const fromPgBackRest = (
  info: readonly Stanza[],
  { stanza, repositories }: Pick<PolicySettings, 'stanza' | 'repositories'>,
): BackupReport => {
  if (stanza === undefined && info.length > 1)
    throw invalidField(
      '',
      'ambiguous',
      msg('recovery.severalStanzas', { names: info.map(({ name }) => name) }),
    );
  const found = info.find(({ name }) => name === (stanza ?? name));
  if (!found) return { backups: [], error: `missing stanza ${stanza ?? ''}`.trim() };
  const watched = found.repo.filter(({ key }) => repositories?.[key] !== false);
  return {
    ...reportOf(found, watched),
    ...(watched.length > 1 && {
      repositories: watched.map((one) => ({ key: one.key, ...reportOf(found, [one]) })),
    }),
  };
};

const nextRepositories = (
  old: readonly RepositoryEvidence[] | undefined,
  { repositories }: BackupReport,
  now: number,
): RepositoryEvidence[] | undefined =>
  repositories?.map((report) => {
    const { key, backups, oldestKeptAt } = report;
    const known = old?.find((one) => one.key === key);
    const good = backups.filter(({ ok }) => ok).map(({ finishedAt }) => finishedAt);
    return {
      key,
      listedAt: known?.listedAt ?? now,
      lastGoodAt: good.length === 0 ? undefined : Math.max(...good),
      oldestKeptAt,
      archive: nextArchive(known?.archive, report, now),
    };
  });

/** @throws DomainError `request.invalid` for a backup in the future, which would hide every later gap. */
export const addEvidence = (
  old: BackupEvidence | undefined,
  report: BackupReport,
  now: number,
): BackupEvidence => {
  const newest = Math.max(0, ...report.backups.map(({ finishedAt }) => finishedAt));
  if (newest > now + clockSkewMs) throw invalidField('/finishedAt', 'future', msg('recovery.future'));
  // A script may use one id for all of its runs. Of two reports of one run, the failure counts.
  const all = [...(old?.backups ?? []), ...report.backups].toSorted((a, b) => Number(b.ok) - Number(a.ok));
  const backups = [...new Map(all.map((one) => [`${one.id}/${one.finishedAt}`, one])).values()].toSorted(
    (a, b) => b.finishedAt - a.finishedAt || Number(a.ok) - Number(b.ok),
  );
  const good = [
    ...backups.filter(({ ok }) => ok).map(({ finishedAt }) => finishedAt),
    old?.firstAt ?? [],
    old?.lastGoodAt ?? [],
  ].flat();
  const isStale = old !== undefined && newest < (old.backups[0]?.finishedAt ?? 0);
  const { encrypted, oldestKeptAt, error } = isStale ? old : report;
  return {
    receivedAt: now,
    archive: nextArchive(old?.archive, report, now),
    backups: backups.slice(0, kept).map((one, i) => (i < 50 ? one : { ...one, detail: undefined })),
    ...(good.length > 0 && { firstAt: Math.min(...good), lastGoodAt: Math.max(...good) }),
    encrypted,
    oldestKeptAt,
    error: report.error ?? error,
    // A plain report says nothing of them.
    repositories:
      isStale || !report.wal ? old?.repositories : nextRepositories(old?.repositories, report, now),
  };
};
