/** How lists of mixed records show each one's kind and number. */

import type { RecordEntry } from '@perennial/client/client';
import {
  IconAt,
  IconBook,
  IconBuilding,
  IconCalendarCheck,
  IconCertificate,
  IconContract,
  IconDatabaseImport,
  IconFileText,
  IconGitPullRequest,
  IconMailOpened,
  IconMapPin,
  IconPuzzle,
  IconRocket,
  IconServer,
  IconShieldCheck,
  IconSignature,
  IconStethoscope,
  IconTicket,
  IconUser,
  type TablerIcon,
} from '@tabler/icons-react';

const icons: Record<string, TablerIcon> = {
  'ticket': IconTicket,
  'approval': IconSignature,
  'mention': IconAt,
  'message': IconMailOpened,
  'article': IconBook,
  'customer': IconBuilding,
  'site': IconServer,
  'person': IconUser,
  'contract': IconContract,
  'migration': IconDatabaseImport,
  'upgrade': IconRocket,
  'change': IconGitPullRequest,
  'obligation': IconCalendarCheck,
  'training-session': IconCertificate,
  'course': IconCertificate,
  'visit': IconMapPin,
  'health-check': IconStethoscope,
  'customization': IconPuzzle,
  'drill': IconShieldCheck,
};

export const KindIcon = ({ kind }: Pick<RecordEntry, 'kind'>) => {
  const Icon = icons[kind] ?? IconFileText;
  return (
    <Icon size={17} stroke={1.75} color="var(--mantine-color-dimmed)" style={{ flex: 'none' }} aria-hidden />
  );
};

/** People know numbers such as `T-1001`. Ids, and the gate in an approval's number, are not shown. */
export const captionOf = ({ kindName, title, no }: RecordEntry): string =>
  [kindName !== title && kindName, /^[A-Z]+-\d+/.exec(no)?.[0]].filter(Boolean).join(' ');
