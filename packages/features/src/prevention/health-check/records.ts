import { labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type HealthCheck, type HealthCheckPlan, healthCheckStates } from './rules.ts';

const shared = (name: 'health-check' | 'health-check-plan') => ({
  name,
  path: `${name}s`,
  fields: {},
  permissions: { read: 'health-check.read', write: 'health-check.write' } as const,
  labels: labelsOf(name, en, zhCN),
});

export const healthCheck: RecordType<HealthCheck> = {
  ...shared('health-check'),
  idField: 'no',
  prefix: 'HC-',
  fields: { contract: { kind: 'contract' }, state: { kind: 'choice', values: healthCheckStates } },
  title: 'contract',
  indexes: ['contract', 'state', 'key'],
  unique: ['contract', 'key'],
  newestFirst: true,
  page: pageAt('/health-checks/'),
  // The customer sees a report once it is signed.
  customerPath: 'sentTo',
  isOpen: ({ state, actions }) =>
    state === 'running' || state === 'awaitingSignature' || actions.some(({ tuning }) => tuning?.pending),
  erasure: { signedIn: ['sent'] },
};

export const healthCheckPlan: RecordType<HealthCheckPlan> = {
  ...shared('health-check-plan'),
  idField: 'id',
  title: 'id',
  isOpen: ({ enabled }) => enabled,
};

export const records = { healthChecks: healthCheck, healthCheckPlans: healthCheckPlan };
