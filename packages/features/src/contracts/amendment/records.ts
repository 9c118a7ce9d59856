import { labelsOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';

/** A scan of a signed contract or amendment. */
export type Paper = StoredRecord & {
  no: string;
  customer: string;
  contract: string;
  version: number;
  sha256: string;
  name: string;
  isRemoved?: true;
};

const paper: RecordType<Paper> = {
  name: 'contract-paper',
  path: 'contract-papers',
  idField: 'no',
  prefix: 'CP-',
  page: { link: ({ contract }) => `/contracts/${contract}` },
  fields: {},
  title: 'name',
  // It states the fee.
  permissions: { read: 'fee.read', write: 'contract.write' },
  indexes: ['contract'],
  unique: ['contract', 'sha256'],
  labels: labelsOf('paper', en, zhCN),
  isOpen: ({ isRemoved }) => !isRemoved,
};

export const records = { contractPapers: paper };
