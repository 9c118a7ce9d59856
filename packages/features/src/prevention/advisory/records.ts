import {
  labelsOf,
  pageAt,
  type RecordType,
  type StoredRecord,
} from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { OsvAdvisory } from './rules/osv.ts';

/** By site whose customer has been warned: the fixed versions that the mail named. */
export type Warned = { site: string; fixes: string }[];

export type Advisory = StoredRecord & OsvAdvisory & { warned?: Warned };

export const closures = ['upgraded', 'withdrawn', 'revised'] as const;

/** The time in which one vulnerability affected a site. */
export type Exposure = {
  advisory: string;
  since: number;
  dueAt: number;
  /** What was installed when the site was last found affected. */
  releases: string[];
  /** Of the vendor's own advisory, when `dueAt` was set. */
  severity?: OsvAdvisory['severity'];
  closedAt?: number;
  closure?: (typeof closures)[number];
};

/** Its id is the site's. */
export type PatchStatus = StoredRecord & {
  id: string;
  customer: string;
  exposures: Exposure[];
  /** One ticket covers all open exposures. `reported` are the advisories that it names. */
  ticket?: string | undefined;
  reported: string[];
  episodes: number;
};

const shared = {
  idField: 'id',
  fields: {},
  title: 'id',
  permissions: { read: 'site-security.read', write: 'site-security.write' },
  sortBy: 'id',
  isOpen: () => true,
} as const;

export const advisory: RecordType<Advisory> = {
  ...shared,
  name: 'advisory',
  path: 'advisories',
  page: { ...pageAt('', 'summary'), link: () => '/prevention?tab=advisories' },
  labels: labelsOf('advisory', en, zhCN),
};

export const patchStatus: RecordType<PatchStatus> = {
  ...shared,
  name: 'patch-status',
  path: 'patch-statuses',
  labels: labelsOf('patchStatus', en, zhCN),
};

export const records = { advisories: advisory, patchStatuses: patchStatus };
