import {
  labelsOf,
  pageAt,
  type RecordType,
  type StoredRecord,
} from '@perennial/domain/platform/record/define';
import type { Outcome } from '../drill/rules.ts';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { Decision, SecuritySettings } from './model.ts';

/** Its id is the site's. */
export type SecurityPolicy = StoredRecord & { id: string; customer: string; settings: SecuritySettings };

export const reviewStates = [
  'running',
  'awaitingDecisions',
  'awaitingSignature',
  'signed',
  'incomplete',
  'superseded',
] as const;

export type ReviewCheck = {
  id: string;
  name?: string | undefined;
  outcome: Outcome;
  findings: { subject: string; detail: string }[];
  /** There were more findings than are kept. */
  truncated?: boolean | undefined;
  /** What could not be checked, and why. */
  unknown?: string | undefined;
};

export type Account = {
  name: string;
  detail: string;
  /** The checks with a finding about it. */
  flags: string[];
  decision?: Decision;
};

export type SecurityReview = StoredRecord & {
  /** Such as `SR-1001`. */
  no: string;
  customer: string;
  site: string;
  state: (typeof reviewStates)[number];
  checks: ReviewCheck[];
  accounts: Account[];
  /** How often the decisions were submitted for signature. */
  round: number;
  approval?: string | undefined;
  signedAt?: number;
  findingsTicket?: string;
  revocationTicket?: string;
};

const permissions = { read: 'site-security.read', write: 'site-security.write' } as const;

export const securityPolicy: RecordType<SecurityPolicy> = {
  name: 'security-policy',
  path: 'security-policies',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions,
  sortBy: 'id',
  labels: labelsOf('securityPolicy', en, zhCN),
  isOpen: () => true,
};

export const securityReview: RecordType<SecurityReview> = {
  name: 'security-review',
  path: 'security-reviews',
  idField: 'no',
  prefix: 'SR-',
  fields: { site: { kind: 'text', max: 100 } },
  title: 'site',
  permissions,
  indexes: ['site', 'state'],
  newestFirst: true,
  page: pageAt('/prevention?tab=reviews&id='),
  unique: ['site', 'state'],
  labels: labelsOf('securityReview', en, zhCN),
  isOpen: ({ state }) =>
    state === 'running' || state === 'awaitingDecisions' || state === 'awaitingSignature',
  erasure: { signedIn: ['signed'] },
  tasks: ({ state }) =>
    state === 'awaitingDecisions' ? [{ action: 'decide', permission: 'site-security.decide' }] : [],
};

export const records = { securityPolicies: securityPolicy, securityReviews: securityReview };
