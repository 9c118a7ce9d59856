/** The menu entries, in order, with the permission that each needs. */
import type { Action } from '@perennial/domain/access/matrix';
import type { Me } from '../api/me.ts';

/** `key`: pressed after `g`, as in `g b`. */
export type MenuPage = {
  name:
    | 'board'
    | 'portal'
    | 'tickets'
    | 'work'
    | 'migrations'
    | 'upgrades'
    | 'contracts'
    | 'reports'
    | 'records'
    | 'admin';
  to: string;
  needs: Action;
  key: string;
  for?: 'vendor' | 'customer';
};

const menu: readonly MenuPage[] = [
  { name: 'board', to: '/', needs: 'ticket.read', key: 'b', for: 'vendor' },
  { name: 'portal', to: '/', needs: 'ticket.read', key: 'b', for: 'customer' },
  { name: 'tickets', to: '/tickets', needs: 'ticket.read', key: 't' },
  { name: 'work', to: '/work', needs: 'approval.read', key: 'w', for: 'vendor' },
  { name: 'migrations', to: '/migrations', needs: 'migration.read', key: 'm' },
  { name: 'upgrades', to: '/upgrades', needs: 'fleet.read', key: 'u' },
  { name: 'contracts', to: '/contracts', needs: 'contract.read', key: 's' },
  { name: 'reports', to: '/reports', needs: 'report.read', key: 'q' },
  { name: 'records', to: '/records', needs: 'report.read', key: 'r' },
  { name: 'admin', to: '/admin', needs: 'person.read', key: 'a', for: 'vendor' },
];

export const menuFor = ({ customer, may }: Pick<Me, 'customer' | 'may'>): MenuPage[] => {
  const side = customer === undefined ? 'vendor' : 'customer';
  return menu.filter((page) => may.includes(page.needs) && (page.for ?? side) === side);
};
