import { byOwnerField, labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type Revalidation, revalidationStates, type TestRun } from './rules.ts';

const permissions = { read: 'revalidation.read', write: 'revalidation.write' } as const;
const id = { kind: 'text', max: 100 } as const;

export const revalidation: RecordType<Revalidation> = {
  name: 'revalidation',
  path: 'revalidations',
  labels: labelsOf('revalidation', en, zhCN),
  idField: 'no',
  prefix: 'RV-',
  fields: { site: id, upgrade: id, state: { kind: 'choice', values: revalidationStates } },
  title: 'siteName',
  permissions,
  indexes: ['site', 'upgrade', 'state'],
  unique: ['site', 'upgrade'],
  newestFirst: true,
  page: pageAt('/revalidations/', 'siteName'),
  isOpen: ({ state }) => state !== 'signed' && state !== 'cancelled',
  spanOf: ({ openedAt, editions }) => ({ from: openedAt, to: editions.at(-1)?.signed?.at ?? Infinity }),
  ownership: byOwnerField,
  erasure: { signedIn: ['signed'] },
  tasks({ state, owner, progress }) {
    if (state !== 'open' || !progress) return [];
    if (progress.openDeviations > 0) return [{ action: 'handle', owner }];
    return progress.waitingFor.length === 0 ? [{ action: 'submit', owner }] : [];
  },
};

const testRun: RecordType<TestRun> = {
  name: 'test-run',
  path: 'test-runs',
  labels: labelsOf('test-run', en, zhCN),
  idField: 'id',
  fields: { upgrade: id, target: id },
  title: 'target',
  permissions,
  indexes: ['upgrade', 'target'],
  isOpen: () => false,
};

export const records = { revalidations: revalidation, testRuns: testRun };
