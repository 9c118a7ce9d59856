/** The pages somebody can go to from anywhere, in the order of the menu, and who finds them there. */
import type { Action } from '@perennial/domain/access/matrix';
import type { Me } from '../features/identity/me.ts';
import { words } from '../words/words.ts';

export const pageNames = words({
  board: ['服务看板', 'Service board'],
  tickets: ['工单', 'Tickets'],
  newTicket: ['新建工单', 'New ticket'],
  work: ['我的工作', 'My work'],
  migrations: ['数据迁移', 'Migrations'],
  upgrades: ['版本升级', 'Upgrades'],
  contracts: ['合同', 'Contracts'],
  reports: ['季度报告', 'Quarterly report'],
  admin: ['系统管理', 'Administration'],
  portal: ['我的服务', 'My service'],
});

export type PageName = keyof typeof pageNames;

/** `key`: pressed after `g`, as in `g b`. */
export type MenuPage = {
  name: PageName;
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
  { name: 'admin', to: '/admin', needs: 'person.read', key: 'a', for: 'vendor' },
];

/** What this reader finds in the menu. */
export const menuFor = ({ customer, may }: Pick<Me, 'customer' | 'may'>): MenuPage[] => {
  const side = customer === undefined ? 'vendor' : 'customer';
  return menu.filter((page) => may.includes(page.needs) && (page.for ?? side) === side);
};
