import type { RecordType } from '@perennial/domain/record/define';
import { preventive as en } from '@perennial/messages/en/records/preventive';
import { preventive as zhCN } from '@perennial/messages/zh-CN/records/preventive';
import { type HealthCheck, type HealthCheckPlan, healthCheckStates } from './rules.ts';

const shared = (name: 'health-check' | 'health-check-plan') => ({
  name,
  path: `${name}s`,
  fields: {},
  permissions: { read: 'health-check.read', write: 'health-check.write' } as const,
  labels: {
    'en': { singular: en[`${name}.singular`], plural: en[`${name}.plural`] },
    'zh-CN': { singular: zhCN[`${name}.singular`], plural: zhCN[`${name}.plural`] },
  },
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
