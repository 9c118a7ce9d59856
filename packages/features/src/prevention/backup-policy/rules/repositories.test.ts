import { closed } from '@perennial/domain/input/closed';
import { expect, test } from 'vitest';
import { pgBackRestInfo, policyShape } from '../model.ts';
import { addEvidence, fromPgBackRest } from './evidence.ts';
import { backupStatus } from './status.ts';

const [hour, day] = [3_600_000, 86_400_000];
const now = Date.UTC(2027, 0, 5);
const ok = { code: 0, message: 'ok' };
const wal = (n) => `0000000100000000000000${n}`;
const backup = (repo, age, stop) => ({
  label: `${repo}-${age}F`,
  database: { 'repo-key': repo },
  archive: { stop: wal(stop) },
  timestamp: { stop: (now - age) / 1_000 },
});

/** Repository 2 has had no backup and no WAL for 40 days. */
const statusWith = (repositories?, second = ok) => {
  const policy = { rpo: '24h', rto: '4h', maxBackupAge: '26h', retentionDays: 30, repositories };
  const settings = closed(policyShape).parse(policy);
  const info = pgBackRestInfo.parse([
    {
      name: 'erp',
      status: second === ok ? ok : { code: 4, message: 'different across repos' },
      repo: [ok, second].map((status, i) => ({ key: i + 1, cipher: 'aes-256-cbc', status })),
      archive: [98, 12].map((max, i) => ({ id: '15-1', database: { 'repo-key': i + 1 }, max: wal(max) })),
      backup: [backup(2, 40 * day, 12), backup(1, 26 * hour, 80), backup(1, 2 * hour, 98)],
    },
  ]);
  const evidence = addEvidence(undefined, fromPgBackRest(info, settings), now);
  return { ...backupStatus({ settings, evidence, openedAt: now }, now), error: evidence.error };
};

test('a repository that has stopped is named, and does not count towards the retention', () => {
  expect(statusWith()).toMatchObject({
    problems: ['repositoryStale', 'retentionShort'],
    staleRepositories: [2],
    needsTicket: true,
  });
});

test('a policy may give a repository a longer interval, or leave it out', () => {
  expect(statusWith({ 2: '1080h' })).toMatchObject({ state: 'ok', needsTicket: false });
  const broken = { code: 1, message: 'missing stanza path' };
  expect(statusWith({ 2: false }, broken)).toMatchObject({ state: 'ok', needsTicket: false });
  expect(statusWith({ 2: '1080h' }, broken)).toMatchObject({
    state: 'failed',
    error: 'repo2: missing stanza path',
  });
});
