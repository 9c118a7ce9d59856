/** The console's pages, and how the menus of staff and customers group them. */
import type { Action } from '@perennial/domain/platform/access/matrix';
import {
  IconActivity,
  IconBook,
  IconBuilding,
  IconCertificate,
  IconContract,
  IconHome,
  IconInbox,
  IconRocket,
  IconSettings,
  IconShieldCheck,
  IconTicket,
  type TablerIcon,
} from '@tabler/icons-react';
import type { Me } from '../api/me.ts';

type Page = {
  to: string;
  needs: Action;
  /** Pressed after `g`, as in `g b`. */
  key?: string;
  /** Where the pages of its records are, if not below `to`. */
  owns?: readonly string[];
};

const pages = {
  inbox: { to: '/inbox', needs: 'inbox.read', key: 'w', owns: ['/approvals'] },
  board: { to: '/', needs: 'ticket.read', key: 'b' },
  portal: { to: '/', needs: 'ticket.read', key: 'b', owns: ['/approvals', '/inbox'] },
  tickets: { to: '/tickets', needs: 'ticket.read', key: 't' },
  triage: { to: '/triage', needs: 'inbound.read', key: 'e' },
  majorIncidents: { to: '/major-incidents', needs: 'major-incident.read', key: 'i' },
  problems: { to: '/problems', needs: 'problem.read' },
  visits: { to: '/visits', needs: 'field-work.read', key: 'f' },
  chat: { to: '/chat', needs: 'self-service.use', key: 'h' },
  diagnosis: { to: '/diagnosis', needs: 'self-service.use', key: 'd' },
  customers: { to: '/customers', needs: 'customer.read', key: 'h', owns: ['/sites', '/customer-import'] },
  contractYears: { to: '/contract-years', needs: 'contract-year.read', key: 'z', owns: ['/annual-reviews'] },
  contracts: {
    to: '/contracts',
    needs: 'contract.read',
    key: 's',
    owns: ['/statements', '/service-plans', '/ledgers'],
  },
  receivables: { to: '/receivables', needs: 'receivable.read' },
  reports: { to: '/reports', needs: 'fee.read', key: 'q' },
  dashboards: { to: '/dashboards', needs: 'dashboard.read', key: 'l' },
  records: { to: '/records', needs: 'report.read', key: 'r' },
  status: { to: '/prevention?tab=status', needs: 'availability.read', key: 'p' },
  monitors: { to: '/prevention?tab=monitors', needs: 'monitor.read', owns: ['/check-sets'] },
  availability: { to: '/prevention?tab=availability', needs: 'availability.read' },
  interfaces: { to: '/prevention?tab=interfaces', needs: 'monitor.read' },
  capacity: { to: '/prevention?tab=capacity', needs: 'health-check.read' },
  onCall: { to: '/on-call', needs: 'on-call.read', key: 'o' },
  healthChecks: { to: '/prevention?tab=healthChecks', needs: 'health-check.read', owns: ['/health-checks'] },
  assessments: { to: '/prevention?tab=assessments', needs: 'assessment.read', owns: ['/assessments'] },
  backups: { to: '/prevention?tab=backups', needs: 'recovery.read' },
  drills: { to: '/prevention?tab=drills', needs: 'recovery.read' },
  reviews: { to: '/prevention?tab=reviews', needs: 'site-security.read' },
  advisories: { to: '/prevention?tab=advisories', needs: 'site-security.read' },
  migrations: { to: '/migrations', needs: 'migration.read', key: 'm' },
  upgrades: { to: '/upgrades', needs: 'fleet.read', key: 'u' },
  revalidations: { to: '/revalidations', needs: 'revalidation.read' },
  changes: { to: '/changes', needs: 'change.read', key: 'c', owns: ['/regulations'] },
  releases: { to: '/releases', needs: 'release.read', key: 'v' },
  requirements: { to: '/requirements', needs: 'requirement.read' },
  customizations: {
    to: '/prevention?tab=customizations',
    needs: 'customization.read',
    owns: ['/customizations'],
  },
  knowledge: { to: '/knowledge', needs: 'article.read', key: 'n' },
  training: { to: '/training', needs: 'document.read', key: 'x', owns: ['/documents', '/surveys'] },
  admin: { to: '/admin', needs: 'person.read', key: 'a' },
  savedReplies: { to: '/saved-replies', needs: 'saved-reply.write', key: 'y' },
} as const satisfies Record<string, Page>;

type PageName = keyof typeof pages;

const staffMenu = [
  ['inbox', IconInbox, ['inbox']],
  ['desk', IconTicket, ['board', 'tickets', 'triage', 'majorIncidents', 'problems', 'visits']],
  [
    'customers',
    IconBuilding,
    ['customers', 'contractYears', 'contracts', 'receivables', 'reports', 'dashboards', 'records'],
  ],
  ['monitoring', IconActivity, ['status', 'monitors', 'availability', 'interfaces', 'capacity', 'onCall']],
  [
    'prevention',
    IconShieldCheck,
    ['healthChecks', 'assessments', 'backups', 'drills', 'reviews', 'advisories'],
  ],
  [
    'delivery',
    IconRocket,
    ['migrations', 'upgrades', 'revalidations', 'changes', 'releases', 'requirements', 'customizations'],
  ],
  ['knowledge', IconBook, ['knowledge']],
  ['training', IconCertificate, ['training']],
  ['admin', IconSettings, ['admin', 'savedReplies']],
] as const;

const portalMenu = [
  ['portal', IconHome, ['portal']],
  ['support', IconTicket, ['tickets', 'chat', 'diagnosis', 'visits', 'customizations', 'problems']],
  [
    'systems',
    IconActivity,
    [
      'status',
      'healthChecks',
      'changes',
      'upgrades',
      'revalidations',
      'dashboards',
      'migrations',
      'releases',
      'requirements',
      'availability',
      'capacity',
      'backups',
      'drills',
      'reviews',
      'advisories',
    ],
  ],
  ['learning', IconBook, ['knowledge', 'training']],
  ['agreement', IconContract, ['contractYears', 'contracts', 'reports', 'assessments', 'records']],
] as const;

export type MenuPage = Page & { name: PageName; icon: TablerIcon };

/** A menu entry. It opens its first page. */
type Area = {
  name: (typeof staffMenu | typeof portalMenu)[number][0];
  to: string;
  icon: TablerIcon;
  pages: MenuPage[];
};

type User = Pick<Me, 'customer' | 'may'>;

export const menuFor = ({ customer, may }: User, isShown: (page: MenuPage) => boolean = () => true): Area[] =>
  (customer === undefined ? staffMenu : portalMenu).flatMap(([name, icon, names]): Area[] => {
    const allowed = names
      .map((one): MenuPage => ({ ...pages[one], name: one, icon }))
      .filter((page) => may.includes(page.needs) && isShown(page));
    return allowed[0] ? [{ name, icon, to: allowed[0].to, pages: allowed }] : [];
  });

export const pagesFor = (user: User): MenuPage[] => menuFor(user).flatMap((area) => area.pages);
