/** The form that closes each gap, and the permission that it needs. */

import type { Readiness } from '@perennial/client/client';
import type { Action } from '@perennial/domain/platform/access/matrix';
import type { Gap } from '@perennial/features/customers/readiness/rules';

type FormLink = { needs: Action; to: string; search?: Record<string, string | undefined> };

export const formFor = ({ need, site }: Gap, { customer: forCustomer, contract }: Readiness): FormLink => {
  const connect = `/sites/${site}/connect`;
  switch (need) {
    case 'contract':
      return { needs: 'contract.write', to: '/contracts/new', search: { forCustomer } };
    case 'site':
    case 'staging':
      return { needs: 'register.write', to: '/admin', search: { tab: 'sites', start: 'site', forCustomer } };
    case 'engine':
      return { needs: 'register.write', to: '/admin', search: { tab: 'sites' } };
    case 'signer':
      return { needs: 'person.manage', to: '/admin', search: { tab: 'people', forCustomer } };
    case 'connection':
    case 'target':
    case 'agent':
    case 'product':
      return { needs: 'register.write', to: connect };
    case 'commands':
      return { needs: 'product.write', to: connect, search: { start: 'product' } };
    case 'window':
      return { needs: 'register.write', to: connect, search: { start: 'windows' } };
    case 'release':
      return { needs: 'release.write', to: '/releases/new' };
    case 'monitor':
      return { needs: 'monitor.write', to: '/prevention', search: { tab: 'monitors', site } };
    case 'healthPlan':
      return {
        needs: 'health-check.write',
        to: '/prevention',
        search: { tab: 'healthChecks', start: `plan-${contract}` },
      };
    case 'backupPolicy':
    case 'drillSettings':
      return {
        needs: 'recovery.write',
        to: '/prevention',
        search: { tab: 'backups', site, start: 'backup-policy' },
      };
    case 'securityPolicy':
      return {
        needs: 'site-security.write',
        to: '/prevention',
        search: { tab: 'reviews', site, start: 'security-policy' },
      };
    case 'mapping':
      return {
        needs: 'metric-mapping.write',
        to: '/dashboards',
        search: { tab: 'mappings', start: 'mapping', forSite: site },
      };
    case 'checksUnsigned':
      return { needs: 'check-set.propose', to: connect };
    case 'checksPending':
      return { needs: 'check-set.read', to: connect };
  }
};
