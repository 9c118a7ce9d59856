import type { RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type ContractYear, isPending } from './rules.ts';

/** Only its workflow writes it. No route completes an obligation. */
export const contractYear: RecordType<ContractYear> = {
  name: 'contract-year',
  path: 'contract-years',
  idField: 'id',
  fields: { contract: { kind: 'contract' } },
  title: 'id',
  permissions: { read: 'contract-year.read', write: 'contract.write' },
  indexes: ['contract'],
  sortBy: 'id',
  labels: { en, 'zh-CN': zhCN },
  ownership: { owners: ({ obligations }) => obligations.filter(isPending).map(({ owner }) => owner) },
  isOpen: ({ closedAt }) => closedAt === undefined,
};

export const records = { contractYears: contractYear };
