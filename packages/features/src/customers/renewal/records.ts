import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import { labelsOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import type { DateRange } from '@perennial/domain/time/rules';
import type { Locale } from '@perennial/messages/translate';
import { texts as en } from './messages/en.ts';
import { texts as zhCN } from './messages/zh-CN.ts';

/** `entered`: agreed on paper, and the owner is not being asked. */
export const renewalStates = ['pending', 'confirmed', 'refused', 'expired', 'withdrawn', 'entered'] as const;

/** An option of an annual review. `notes` tell the owner what it changes, and what to weigh. */
export type OfferedOption = {
  review: string;
  number: number;
  sla?: Pick<ContractDraft, 'levels' | 'phases' | 'unentered'> | undefined;
  notes: Record<Locale, { targets: string[]; money: string[] }>;
};

/**
 * An offer to continue `contract` as `next`, or the vendor's entry of such an agreement. Within a longer term `next` is
 * the contract itself, which is then amended. Fees are in minor units.
 */
export type Renewal = StoredRecord &
  DateRange & {
    no: string;
    customer: string;
    contract: string;
    /** The version whose terms were offered, and its hash. */
    version: number;
    termsHash: string;
    next: string;
    title?: string | undefined;
    fee: number;
    oldFee?: number | undefined;
    currency: string;
    onPaper: boolean;
    option?: OfferedOption | undefined;
    state: (typeof renewalStates)[number];
    approval?: string | undefined;
    /** The owner's reason for refusing. */
    remark?: string | undefined;
    signer?: { name: string; at: number; authentication?: string | undefined } | undefined;
  };

/** `id` is the customer's. It has no `customer`, so that their users read neither it nor its audit events. */
export type CustomerLoss = StoredRecord & {
  id: string;
  /** The contracts that the customer had. Empty once the entry is undone. */
  contracts: string[];
  note?: string | undefined;
};

const renewal: RecordType<Renewal> = {
  name: 'renewal',
  path: 'renewals',
  idField: 'no',
  prefix: 'RN-',
  page: { link: ({ contract }) => `/contracts/${contract}` },
  fields: { contract: { kind: 'contract' }, state: { kind: 'choice', values: renewalStates } },
  title: 'contract',
  permissions: { read: 'fee.read', write: 'contract.write' },
  indexes: ['contract', 'state'],
  unique: ['contract'],
  newestFirst: true,
  labels: labelsOf('renewal', en, zhCN),
  isOpen: ({ state }) => state === 'pending',
};

const loss: RecordType<CustomerLoss> = {
  name: 'customer-loss',
  path: 'customer-losses',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions: { read: 'customer.read', write: 'contract.write' },
  labels: labelsOf('loss', en, zhCN),
  isOpen: () => false,
};

export const records = { renewals: renewal, customerLosses: loss };
