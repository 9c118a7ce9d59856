import { pageAt, type RecordType, type StoredRecord } from '@perennial/domain/record/define';
import type { z } from 'zod';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';
import type { paymentBody, StatementLine } from './model.ts';

type OfContract = StoredRecord & { no: string; customer: string; contract: string };

/** A wrong payment is reversed, never deleted. */
export type Payment = OfContract & z.infer<typeof paymentBody> & { reversedOn?: string };

/** A statement as it was submitted. Its approval says whether the customer has confirmed it. */
export type SubmittedStatement = OfContract & {
  from: string;
  to: string;
  text: string;
  hash: string;
  /** Every entry up to `to`, so that a later change can be named as an adjustment. */
  ledger: StatementLine[];
};

const labelsOf = (singular: keyof typeof en, plural: keyof typeof en): RecordType['labels'] => ({
  'en': { singular: en[singular], plural: en[plural] },
  'zh-CN': { singular: zhCN[singular], plural: zhCN[plural] },
});

export const payment: RecordType<Payment> = {
  name: 'payment',
  path: 'payments',
  idField: 'no',
  prefix: 'PY-',
  page: { link: ({ contract }) => `/statements/${contract}` },
  fields: {},
  title: 'reference',
  permissions: { read: 'credit.read', write: 'credit.write' },
  indexes: ['contract'],
  unique: ['contract', 'reference', 'paidOn', 'amount'],
  labels: labelsOf('kind.payment', 'payments'),
  isOpen: ({ reversedOn }) => reversedOn === undefined,
  spanOf: ({ paidOn }) => ({ from: Date.parse(paidOn), to: Date.parse(paidOn) + 1 }),
};

export const submittedStatement: RecordType<SubmittedStatement> = {
  name: 'statement',
  path: 'statements',
  idField: 'no',
  prefix: 'ST-',
  page: pageAt('/statements/'),
  fields: {},
  title: 'no',
  permissions: { read: 'fee.read', write: 'statement.submit' },
  indexes: ['contract'],
  unique: ['hash'],
  labels: labelsOf('title', 'statements'),
  isOpen: () => true,
  erasure: { none: 'amounts, record numbers and payment references, which must keep their signed hash' },
};

export const records = { payments: payment, statements: submittedStatement };
