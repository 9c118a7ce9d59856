/** What has to be set up before a service can be delivered to a customer. */

import type { ServiceKey } from '@perennial/domain/contracts/entitlement/rules';
import type { PolicyId } from '@perennial/domain/platform/approval/rules';
import type { Role } from '@perennial/domain/scope/rules';

export const services = [
  'desk',
  'monitoring',
  'health-check',
  'drill',
  'security-review',
  'dashboards',
  'training',
  'customization',
  'assessment',
  'migration',
  'upgrade',
  'reports',
] as const;
export type Service = (typeof services)[number];

/** In the order in which they are best set up. */
export const needs = [
  'contract',
  'site',
  'signer',
  'connection',
  'engine',
  'target',
  'agent',
  'product',
  'commands',
  'window',
  'staging',
  'release',
  'monitor',
  'healthPlan',
  'backupPolicy',
  'drillSettings',
  'securityPolicy',
  'mapping',
  'checksUnsigned',
  'checksPending',
] as const;
export type Need = (typeof needs)[number];

/** One missing thing, and the services that wait for it. */
export type Gap = { need: Need; services: Service[]; site?: string; role?: Role };

/** The contract's clause that covers each service, and the policies of its usual approvals. */
export const termsOf: Record<Service, { key: ServiceKey; policies: PolicyId[] }> = {
  'desk': { key: 'desk', policies: [] },
  'monitoring': { key: 'operations', policies: [] },
  'health-check': { key: 'operations', policies: ['engineer'] },
  'drill': { key: 'security', policies: ['customer', 'report'] },
  'security-review': { key: 'security', policies: ['customer'] },
  'dashboards': { key: 'reports', policies: [] },
  'training': { key: 'training', policies: [] },
  'customization': { key: 'customization', policies: ['customer'] },
  'assessment': { key: 'consulting', policies: ['engineer'] },
  'migration': { key: 'migration', policies: ['change'] },
  'upgrade': { key: 'maintenance', policies: ['change'] },
  'reports': { key: 'improvement', policies: ['report', 'document'] },
};
