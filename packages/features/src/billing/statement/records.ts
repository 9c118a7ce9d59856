import type { Posting } from '@perennial/domain/billing/ledger/schema';
import { pageAt, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import type { z } from 'zod';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';
import type { itemBody, Payee, paymentBody, Share, StatementLine } from './model.ts';

type OfContract = StoredRecord & { no: string; customer: string; contract: string };

/**
 * Entered by a person. A wrong one is reversed, never deleted. `request` is the key of the request that recorded it, and
 * `copy` tells separate, identical ones apart.
 */
export type Entered = OfContract & { reversedOn?: string; request?: string; copy?: string };

/** It is the customer's. `contract` holds what no debt needs, and with `isForContract` it is also settled first. */
export type Payment = Entered &
  Omit<z.infer<typeof paymentBody>, 'separate'> & { allocation: Share[]; isForContract?: true | undefined };

/** `work`: the number of the customization, training or visit whose price it is. A price may be 0. */
export type AccountItem = Entered & Omit<z.infer<typeof itemBody>, 'separate'> & { work?: string };

/** The vendor's word that an ended contract's balance is really owed. `id` is the contract's. */
type ConfirmedDebt = StoredRecord & { id: string; customer: string; balances: Record<string, number> };

/** A statement as it was submitted. Its approval says whether the customer has confirmed it. */
export type SubmittedStatement = OfContract & {
  from: string;
  to: string;
  text: string;
  hash: string;
  /** A bill for a period that had not begun. It closes no days. */
  isAdvance?: true | undefined;
  /** The ledger's last entry at the time. Later ones cannot change it. */
  lastEntry?: number;
  /** In place of `lastEntry`, from releases without a ledger: every line up to `to`. */
  ledger?: (StatementLine & Pick<Posting, 'kind'>)[];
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
  unique: ['contract', 'reference', 'paidOn', 'amount', 'currency', 'copy'],
  labels: labelsOf('kind.payment', 'payments'),
  isOpen: ({ reversedOn }) => reversedOn === undefined,
  spanOf: ({ paidOn }) => ({ from: Date.parse(paidOn), to: Date.parse(paidOn) + 1 }),
};

const accountItem: RecordType<AccountItem> = {
  name: 'account-item',
  path: 'account-items',
  idField: 'no',
  prefix: 'IT-',
  page: { link: ({ contract }) => `/statements/${contract}` },
  fields: {},
  title: 'reference',
  permissions: payment.permissions,
  indexes: ['contract', 'work'],
  unique: ['contract', 'kind', 'reference', 'date', 'amount', 'copy'],
  labels: labelsOf('accountItem', 'accountItems'),
  isOpen: ({ reversedOn }) => reversedOn === undefined,
  spanOf: ({ date }) => ({ from: Date.parse(date), to: Date.parse(date) + 1 }),
};

const confirmedDebt: RecordType<ConfirmedDebt> = {
  name: 'confirmed-debt',
  path: 'confirmed-debts',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions: payment.permissions,
  labels: labelsOf('confirmedDebt', 'confirmedDebts'),
  isOpen: () => false,
  erasure: { none: 'a contract’s id and amounts' },
};

export const submittedStatement: RecordType<SubmittedStatement> = {
  name: 'statement',
  path: 'statements',
  idField: 'no',
  prefix: 'ST-',
  page: pageAt('/statements/'),
  fields: {},
  title: 'no',
  permissions: { read: 'account.read', write: 'statement.submit' },
  indexes: ['contract'],
  unique: ['hash'],
  labels: labelsOf('title', 'statements'),
  isOpen: () => true,
  erasure: { none: 'amounts, record numbers and payment references, which must keep their signed hash' },
};

/** `id` is the vendor's. */
const payee: RecordType<StoredRecord & { id: string; details: Payee }> = {
  name: 'payee',
  path: 'payee',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions: payment.permissions,
  labels: labelsOf('bankDetails', 'bankDetails'),
  isOpen: () => false,
  erasure: { none: 'the vendor’s bank account and tax number' },
};

export const records = {
  payees: payee,
  payments: payment,
  accountItems: accountItem,
  confirmedDebts: confirmedDebt,
  statements: submittedStatement,
};
