import { labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { FieldWork, RemoteSession, Visit } from './rules.ts';

const typeOf = <R extends FieldWork & { state: string }>(
  name: 'visit' | 'remote-session',
  finalStates: readonly R['state'][],
): RecordType<R> => ({
  name,
  path: `${name}s`,
  idField: 'id',
  fields: {},
  title: 'purpose',
  permissions: { read: 'field-work.read', write: 'field-work.write' },
  indexes: ['ticket', 'state', 'engineer'],
  newestFirst: true,
  isPartOfTicket: true,
  labels: labelsOf(name, en, zhCN),
  spanOf: ({ openedAt }) => ({ from: openedAt, to: openedAt + 1 }),
  // Only an open record has a job, which sends its outbox.
  isOpen: ({ state, outbox }) => outbox.length > 0 || !finalStates.includes(state),
});

export const visit: RecordType<Visit> = {
  ...typeOf<Visit>('visit', ['signed', 'cancelled']),
  page: pageAt('/visits/', 'purpose'),
  // A visit that has begun records who was there. Any of the staff can finish its report.
  ownership: {
    owners: ({ state, engineer }) => (state === 'dispatched' ? [engineer] : []),
    reassigned: (old, engineer) => ({ ...old, engineer }),
  },
  erasure: { signedIn: ['signed'] },
  tasks({ state, engineer: owner, plannedAt }) {
    if (state === 'dispatched') return [{ action: 'check-in', owner, dueAt: plannedAt }];
    if (state === 'on-site' || state === 'disputed') return [{ action: 'report', owner }];
    return state === 'reported' ? [{ action: 'sign', permission: 'field-work.confirm' }] : [];
  },
};

export const remoteSession: RecordType<RemoteSession> = {
  ...typeOf<RemoteSession>('remote-session', ['ended', 'declined', 'cancelled']),
  page: { ...pageAt('', 'purpose'), link: ({ ticket }) => `/tickets/${ticket}` },
  ownership: {
    owners: ({ state, engineer }) => (state === 'requested' || state === 'consented' ? [engineer] : []),
    // The consent was for another engineer.
    reassigned: ({ consent: _, ...old }, engineer) => ({ ...old, engineer, state: 'requested' }),
  },
  tasks({ state, engineer: owner }) {
    if (state === 'requested') return [{ action: 'consent', permission: 'field-work.confirm' }];
    if (state === 'consented') return [{ action: 'start', owner }];
    return state === 'active' || state === 'stopped' ? [{ action: 'end', owner }] : [];
  },
};

export const records = { visits: visit, remoteSessions: remoteSession };
