import { byOwnerField, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type Problem, problemStates } from './rules.ts';

/** It belongs to no customer, because one cause may affect several. Its write routes are its own. */
export const problem: RecordType<Problem> = {
  name: 'problem',
  path: 'problems',
  idField: 'no',
  prefix: 'PB-',
  fields: { state: { kind: 'choice', values: problemStates } },
  title: 'title',
  permissions: { read: 'problem.read', write: 'problem.write' },
  indexes: ['state'],
  unique: ['key'],
  newestFirst: true,
  page: {
    ...pageAt('/problems/'),
    titlePaths: ['title', 'incidents.title'],
    // Its own title may name another customer.
    title: ({ title, incidents }, { customer }) =>
      customer === undefined ? title : incidents.find((one) => one.customer === customer)?.title,
  },
  customerPath: 'sharedWith',
  labels: { en, 'zh-CN': zhCN },
  ownership: byOwnerField,
  spanOf: ({ openedAt }) => ({ from: openedAt, to: openedAt + 1 }),
  isOpen: ({ state }) => state !== 'closed' && state !== 'dismissed',
  tasks({ state, owner }) {
    if (state === 'proposed') return [{ action: 'accept', owner }];
    return state === 'investigating' ? [{ action: 'resolve', owner }] : [];
  },
};

export const records = { problems: problem };
