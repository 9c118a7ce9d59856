/** What the portfolio and the year's page share. */
import { Badge } from '@mantine/core';
import type { ContractYearSummary, Obligation } from '@perennial/client/client';
import { contractYearPages } from '@perennial/features/customers/contract-year/messages';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import {
  IconAlertCircleFilled,
  IconCircle,
  IconCircleCheckFilled,
  IconCircleDashed,
  IconCircleOff,
  IconCircleXFilled,
  IconClockCheck,
} from '@tabler/icons-react';
import { useMessages } from '../../../i18n/hooks.ts';

/** Each state has its own shape, so that colour is not the only difference. */
const looks = {
  done: [IconCircleCheckFilled, 'teal'],
  late: [IconClockCheck, 'orange'],
  open: [IconCircle, 'blue'],
  overdue: [IconAlertCircleFilled, 'red'],
  missed: [IconCircleXFilled, 'red'],
  untracked: [IconCircleDashed, 'gray'],
  cancelled: [IconCircleOff, 'gray'],
} as const;
export type Look = keyof typeof looks;
export const allLooks = Object.keys(looks) as Look[];

export const lookOf = ({ state, late }: Obligation): Look => (late ? 'late' : state);

export const Mark = ({ look }: { look: Look }) => {
  const [Icon, color] = looks[look];
  return (
    <Icon
      size={16}
      stroke={1.75}
      color={`var(--mantine-color-${color}-6)`}
      style={{ flex: 'none' }}
      aria-hidden
    />
  );
};

export const StateBadge = ({ look }: { look: Look }) => {
  const y = useMessages(yearMessages);
  return (
    <Badge variant="light" color={looks[look][1]} miw="max-content">
      {y(`state.${look}`)}
    </Badge>
  );
};

export const YearBadge = ({ year: { closedAt, summary } }: { year: ContractYearSummary }) => {
  const s = useMessages(contractYearPages);
  const look = (): [color: string, text: string] => {
    if (closedAt) return ['gray', s('closed')];
    if (summary.overdue > 0) return ['red', s('overdueCount', { count: summary.overdue })];
    if (summary.untracked > 0) return ['gray', s('untrackedCount', { count: summary.untracked })];
    return ['teal', s('onTrack')];
  };
  const [color, text] = look();
  return (
    <Badge variant="light" color={color} miw="max-content">
      {text}
    </Badge>
  );
};
