import type { RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type AnnualReview, reviewStates } from './rules.ts';

export const annualReview: RecordType<AnnualReview> = {
  name: 'annual-review',
  path: 'annual-reviews',
  idField: 'no',
  prefix: 'AR-',
  fields: {
    year: { kind: 'text', max: 100 },
    contract: { kind: 'contract' },
    state: { kind: 'choice', values: reviewStates },
  },
  title: 'year',
  permissions: { read: 'fee.read', write: 'report.seal' },
  indexes: ['year', 'contract', 'state'],
  unique: ['year'],
  newestFirst: true,
  page: { link: ({ year }) => `/annual-reviews/${year}` },
  customerTaskStates: ['signed'],
  labels: { en, 'zh-CN': zhCN },
  isOpen: ({ state }) => state === 'awaitingSignature' || state === 'accepting',
  erasure: { signedIn: reviewStates.filter((state) => state !== 'returned') },
  tasks: ({ state, hasNoOffer }) =>
    state === 'signed' && !hasNoOffer ? [{ action: 'decide', permission: 'renewal.decide' }] : [],
};

export const records = { annualReviews: annualReview };
