import { labelsOf, type RecordType, type StoredRecord } from '@perennial/domain/platform/record/define';
import type { Text } from '@perennial/messages/plain';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { Leftover } from './rules.ts';

/** `days` is the site's setting at the time. */
export type ConsentRequest = { approval: string; copies: Leftover[]; days: number };

/** Its id is the site's. */
export type SiteRetention = StoredRecord & {
  id: string;
  removals: (Leftover & { startedAt: number; removedAt?: number; approval?: string })[];
  requests: ConsentRequest[];
  /** Of the last run. */
  problems: Text[];
};

const siteRetention: RecordType<SiteRetention> = {
  name: 'site-retention',
  path: 'site-retentions',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions: { read: 'site.retention', write: 'register.write' },
  sortBy: 'id',
  labels: labelsOf('siteRetention', en, zhCN),
  isOpen: () => false,
};

export const records = { siteRetentions: siteRetention };
