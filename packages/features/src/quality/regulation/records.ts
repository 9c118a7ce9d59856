import { pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { startOfDay } from '@perennial/domain/time/china';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { Regulation } from './rules.ts';

/** It has no states: it is complete when every site, document and reader is. Its write routes are its own. */
export const regulation: RecordType<Regulation> = {
  name: 'regulation',
  path: 'regulations',
  idField: 'id',
  fields: {
    title: { kind: 'bilingual', max: 200 },
    source: { kind: 'text', max: 500 },
    effectiveOn: { kind: 'date' },
  },
  title: 'title',
  permissions: { read: 'change.read', write: 'change.write' },
  sortBy: 'effectiveOn',
  unpaged: true,
  listed: true,
  page: { ...pageAt('/regulations/'), titlePaths: ['title.zh', 'title.en'], title: ({ title }) => title },
  customerPath: 'changes.customer',
  labels: { en, 'zh-CN': zhCN },
  ownership: {
    reassigned: (old, owner, from) => ({
      ...old,
      documents: old.documents.map((one) => (one.owner === from && !one.done ? { ...one, owner } : one)),
    }),
  },
  isOpen: ({ completedAt }) => completedAt === undefined,
  tasks: ({ documents, effectiveOn }) =>
    documents
      .filter(({ done }) => !done)
      .map(({ owner }) => ({ action: 'update-document', owner, dueAt: startOfDay(effectiveOn) })),
};

export const records = { regulations: regulation };
