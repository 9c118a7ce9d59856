/** A new vendor's menu: the everyday pages, and those of the services that its contracts include. */
import type { Me } from '@perennial/client/client';
import type { MenuPage } from './pages.ts';

type Name = MenuPage['name'];

/** Customizations and training are also sold outside a contract. */
const everyday: readonly Name[] = [
  'inbox',
  'board',
  'tickets',
  'triage',
  'customers',
  'contractYears',
  'contracts',
  'receivables',
  'reports',
  'customizations',
  'training',
  'admin',
];

const pagesOfService: Partial<Record<NonNullable<Me['services']>[number], readonly Name[]>> = {
  desk: ['knowledge'],
  maintenance: ['upgrades', 'releases'],
  operations: ['status', 'monitors', 'healthChecks'],
  security: ['backups', 'drills', 'reviews'],
  migration: ['migrations'],
  reports: ['dashboards'],
  change: ['changes'],
  compliance: ['revalidations', 'requirements'],
  consulting: ['assessments'],
  improvement: ['problems', 'records'],
};

/** The other pages are under "More". */
export const isInMenu = ({ services }: Pick<Me, 'services'>, { name }: MenuPage): boolean =>
  !services || everyday.includes(name) || services.some((one) => pagesOfService[one]?.includes(name));
