/** The record types of health checks, capacity and customizations. Their write routes are their own. */
import { preventive as en } from '@perennial/messages/en/records/preventive';
import { preventive as zhCN } from '@perennial/messages/zh-CN/records/preventive';
import type { CapacitySeries } from '../capacity/rules.ts';
import { type Customization, customizationStates } from '../customization/rules.ts';
import type { RecordType } from '../record/define.ts';
import { type HealthCheck, type HealthCheckPlan, healthCheckStates } from './rules.ts';

const shared = (name: 'health-check' | 'health-check-plan' | 'capacity-forecast' | 'customization') => ({
  name,
  path: `${name}s`,
  fields: {},
  permissions: { read: 'health-check.read', write: 'health-check.write' } as const,
  labels: {
    'en': { singular: en[`${name}.singular`], plural: en[`${name}.plural`] },
    'zh-CN': { singular: zhCN[`${name}.singular`], plural: zhCN[`${name}.plural`] },
  },
});

const site = { kind: 'text', max: 100 } as const;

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
};

export const healthCheckPlan: RecordType<HealthCheckPlan> = {
  ...shared('health-check-plan'),
  idField: 'id',
  title: 'id',
  isOpen: ({ enabled }) => enabled,
};

export const capacitySeries: RecordType<CapacitySeries> = {
  ...shared('capacity-forecast'),
  idField: 'id',
  title: 'id',
  fields: { site },
  indexes: ['site'],
  sortBy: 'id',
  isOpen: () => true,
};

export const customization: RecordType<Customization> = {
  ...shared('customization'),
  idField: 'no',
  prefix: 'CU-',
  fields: { site, state: { kind: 'choice', values: customizationStates } },
  title: 'title',
  permissions: { read: 'customization.read', write: 'customization.write' },
  indexes: ['site', 'state'],
  unique: ['site', 'title', 'description'],
  newestFirst: true,
  isOpen: ({ state }) => state !== 'accepted' && state !== 'withdrawn',
};
