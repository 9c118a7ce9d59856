import { labelsOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import type { Category } from './categories.ts';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';

/** Work that was done without Perennial, as the vendor states it. */
export type OutsideWork = StoredRecord & {
  no: string;
  customer: string;
  contract: string;
  title: string;
  category: Category;
  /** YYYY-MM-DD in the contract's time zone. */
  on: string;
  isRemoved: boolean;
};

const outsideWork: RecordType<OutsideWork> = {
  name: 'outside-work',
  path: 'outside-work',
  idField: 'no',
  prefix: 'OW-',
  page: {
    link: ({ contract }) => `/contracts/${contract}`,
    title: ({ title }) => title,
    titlePaths: ['title'],
    isVisible: ({ isRemoved }) => !isRemoved,
  },
  fields: {},
  title: 'title',
  permissions: { read: 'contract-year.read', write: 'outside-work.write' },
  indexes: ['contract'],
  unique: ['contract', 'on', 'title', 'category'],
  labels: labelsOf('work', en, zhCN),
  isOpen: ({ isRemoved }) => !isRemoved,
};

export const records = { outsideWork };
