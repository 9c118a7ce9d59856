/** The record types of mappings and dashboards. Their routes and pages are their own. */

import { byOwnerField, labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import {
  type Dashboard,
  type DashboardReport,
  type MappingVersion,
  type MetricMapping,
  maySee,
  readerByRole,
} from './rules.ts';

const named = (name: 'metric-mapping' | 'metric-mapping-version' | 'dashboard' | 'dashboard-report') => ({
  name,
  path: `${name}s`,
  fields: {},
  labels: labelsOf(name, en, zhCN),
});

const mapped = {
  idField: 'id',
  title: 'id',
  permissions: { read: 'metric-mapping.read', write: 'metric-mapping.write' },
} as const;
const shown = {
  idField: 'no',
  title: 'name',
  unique: ['key'],
  permissions: { read: 'dashboard.read', write: 'dashboard.write' },
} as const;

const isShared = (record: Dashboard | DashboardReport, scope: Scope): boolean =>
  maySee(record, readerByRole(scope));

export const metricMapping: RecordType<MetricMapping> = {
  ...named('metric-mapping'),
  ...mapped,
  isOpen: ({ retiredAt }) => retiredAt === undefined,
};

export const mappingVersion: RecordType<MappingVersion> = {
  ...named('metric-mapping-version'),
  ...mapped,
  indexes: ['mapping'],
  isOpen: () => false,
};

export const dashboard: RecordType<Dashboard> = {
  ...named('dashboard'),
  ...shown,
  prefix: 'DB-',
  page: {
    ...pageAt('/dashboards?id=', 'name'),
    isVisible: (one, reader) => !one.archivedAt && isShared(one, reader),
  },
  indexes: ['key'],
  ownership: byOwnerField,
  isOpen: ({ archivedAt }) => archivedAt === undefined,
};

export const dashboardReport: RecordType<DashboardReport> = {
  ...named('dashboard-report'),
  ...shown,
  prefix: 'BR-',
  page: { ...pageAt('/dashboards/reports/', 'name'), isVisible: isShared },
  indexes: ['key', 'dashboard', 'sharing'],
  newestFirst: true,
  // Only an open record is found again by its key.
  isOpen: () => true,
};

export const records = {
  metricMappings: metricMapping,
  metricMappingVersions: mappingVersion,
  dashboards: dashboard,
  dashboardReports: dashboardReport,
};
