/** The menu entries, in order, with the permission that each needs. */
import type { Action } from '@perennial/domain/access/matrix';
import {
  IconBook,
  IconCalendarCheck,
  IconCalendarTime,
  IconCertificate,
  IconChartBar,
  IconClipboardList,
  IconContract,
  IconDatabaseImport,
  IconFlame,
  IconGitPullRequest,
  IconHome,
  IconInbox,
  IconLayoutDashboard,
  IconLayoutKanban,
  IconMailOpened,
  IconMapPin,
  IconMessageBolt,
  IconMessageCircle,
  IconPackage,
  IconRocket,
  IconSettings,
  IconShieldCheck,
  IconStethoscope,
  IconTicket,
  type TablerIcon,
} from '@tabler/icons-react';
import type { Me } from '../api/me.ts';

type Entry = {
  to: string;
  icon: TablerIcon;
  needs: Action;
  /** Pressed after `g`, as in `g b`. */
  key: string;
  for?: 'vendor' | 'customer';
};

const sections = {
  desk: [
    { name: 'board', to: '/', icon: IconLayoutKanban, needs: 'ticket.read', key: 'b', for: 'vendor' },
    { name: 'portal', to: '/', icon: IconHome, needs: 'ticket.read', key: 'b', for: 'customer' },
    { name: 'tickets', to: '/tickets', icon: IconTicket, needs: 'ticket.read', key: 't' },
    { name: 'work', to: '/work', icon: IconInbox, needs: 'approval.read', key: 'w', for: 'vendor' },
    { name: 'triage', to: '/triage', icon: IconMailOpened, needs: 'inbound.read', key: 'e' },
    {
      name: 'majorIncidents',
      to: '/major-incidents',
      icon: IconFlame,
      needs: 'major-incident.read',
      key: 'i',
    },
    { name: 'onCall', to: '/on-call', icon: IconCalendarTime, needs: 'on-call.read', key: 'o' },
    { name: 'chat', to: '/chat', icon: IconMessageCircle, needs: 'self-service.use', key: 'h' },
    { name: 'diagnosis', to: '/diagnosis', icon: IconStethoscope, needs: 'self-service.use', key: 'd' },
    { name: 'visits', to: '/visits', icon: IconMapPin, needs: 'field-work.read', key: 'f' },
    { name: 'knowledge', to: '/knowledge', icon: IconBook, needs: 'article.read', key: 'n' },
    {
      name: 'savedReplies',
      to: '/saved-replies',
      icon: IconMessageBolt,
      needs: 'saved-reply.write',
      key: 'y',
    },
  ],
  delivery: [
    { name: 'prevention', to: '/prevention', icon: IconShieldCheck, needs: 'check-set.read', key: 'p' },
    { name: 'changes', to: '/changes', icon: IconGitPullRequest, needs: 'change.read', key: 'c' },
    { name: 'releases', to: '/releases', icon: IconPackage, needs: 'release.read', key: 'v' },
    { name: 'migrations', to: '/migrations', icon: IconDatabaseImport, needs: 'migration.read', key: 'm' },
    { name: 'upgrades', to: '/upgrades', icon: IconRocket, needs: 'fleet.read', key: 'u' },
  ],
  management: [
    {
      name: 'contractYears',
      to: '/contract-years',
      icon: IconCalendarCheck,
      needs: 'contract-year.read',
      key: 'z',
    },
    { name: 'contracts', to: '/contracts', icon: IconContract, needs: 'contract.read', key: 's' },
    { name: 'dashboards', to: '/dashboards', icon: IconLayoutDashboard, needs: 'dashboard.read', key: 'l' },
    { name: 'reports', to: '/reports', icon: IconChartBar, needs: 'report.read', key: 'q' },
    { name: 'training', to: '/training', icon: IconCertificate, needs: 'document.read', key: 'x' },
    { name: 'records', to: '/records', icon: IconClipboardList, needs: 'report.read', key: 'r' },
    { name: 'admin', to: '/admin', icon: IconSettings, needs: 'person.read', key: 'a', for: 'vendor' },
  ],
} as const;

type Section = keyof typeof sections;
export type MenuPage = Entry & { name: (typeof sections)[Section][number]['name']; section: Section };

const menu: readonly MenuPage[] = (['desk', 'delivery', 'management'] as const).flatMap((section) =>
  sections[section].map((page) => ({ ...page, section })),
);

export const menuFor = ({ customer, may }: Pick<Me, 'customer' | 'may'>): MenuPage[] => {
  const side = customer === undefined ? 'vendor' : 'customer';
  return menu.filter((page) => may.includes(page.needs) && (page.for ?? side) === side);
};
