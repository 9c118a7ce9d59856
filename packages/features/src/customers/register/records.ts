import type { Money } from '@perennial/domain/input/money';
import type { RecordType, StoredRecord } from '@perennial/domain/platform/record/define';

export type DatedPayment = { paidOn: string; amount: number };

/** `paid` is without the dated payments. */
export type OpeningSum = { paid: number } | { balance: number };

export type ImportedTerms = {
  from?: string;
  to?: string;
  annualFee?: Money;
  instalments?: string;
  sites?: string[];
};

/** By how much the sums paid and unpaid fall short of the fee, and what the vendor said that means. */
export type Difference = { gap: number; answer: string };

export type ContractOrigin = {
  id: string;
  plan?: string;
  /** The vendor has chosen or confirmed its service terms. */
  isConfirmed?: boolean;
  /** The vendor's own contract number. */
  number?: string;
  terms?: ImportedTerms;
  opening?: OpeningSum;
  sums?: { discount?: number; invoiced?: number };
  moneyOn?: string;
  difference?: Difference;
  /** Its last day, if its status has ended it early. */
  endedOn?: string;
  payments?: DatedPayment[];
};

export type Contact = { name: string; email?: string; phone?: string; subscribed?: boolean };

/**
 * The plans of a customer's contracts, and what the last workbook said of the customer. The next import compares with
 * it to tell a correction in the file from an edit in Perennial.
 */
export type CustomerOrigin = {
  id: string;
  fields?: { name?: string; tier?: string; locale?: string };
  /** The keys of other names that workbooks use for it. */
  aliases?: string[];
  sites?: { id: string; name: string }[];
  /** Names and addresses are hashed here, so that an erased person is neither kept nor imported again. */
  contacts?: Contact[];
  siteContacts?: { id: string; contacts?: Contact[] }[];
  owners?: (Contact & { id: string })[];
  contracts: ContractOrigin[];
};

const customerOrigin: RecordType<StoredRecord & CustomerOrigin> = {
  name: 'customer-origin',
  path: 'customer-origins',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions: { read: 'contract.write', write: 'contract.write' },
  labels: {
    'en': { singular: 'Customer import', plural: 'Customer imports' },
    'zh-CN': { singular: '客户导入记录', plural: '客户导入记录' },
  },
  isOpen: () => true,
  erasure: { none: 'names of companies and sites, dates, amounts and short hashes' },
};

export const records = { customerOrigins: customerOrigin };
