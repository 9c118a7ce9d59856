/** System events, one line each. */
import { Anchor } from '@mantine/core';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import {
  IconAlarm,
  IconAlertTriangle,
  IconCircleCheck,
  IconCircleX,
  IconDots,
  IconEye,
  IconFlame,
  IconHandStop,
  IconLink,
  IconMail,
  IconPlayerPause,
  IconPlayerPlay,
  IconPoint,
  IconTag,
  IconTrendingUp,
  IconUser,
  type TablerIcon,
} from '@tabler/icons-react';
import { useState } from 'react';
import { useT } from '../../../../i18n/hooks.ts';
import { When } from '../../../../parts/instant.tsx';
import { icon } from '../look.ts';
import type { TimelineEvent } from '../queries.ts';
import classes from './conversation.module.css';

const icons: Partial<Record<EventKind, TablerIcon>> = {
  'acknowledged': IconHandStop,
  'assigned': IconUser,
  'triaged': IconTag,
  'tagged': IconTag,
  'started': IconPlayerPlay,
  'resumed': IconPlayerPlay,
  'held': IconPlayerPause,
  'linked': IconLink,
  'watchers-changed': IconEye,
  'cc-changed': IconMail,
  'major-incident-changed': IconFlame,
  'clock-warning': IconAlarm,
  'clock-breached': IconAlertTriangle,
  'check-failed': IconAlertTriangle,
  'delivery-failed': IconAlertTriangle,
  'delivery-settled': IconMail,
  'escalated': IconTrendingUp,
  'approved': IconCircleCheck,
  'resolved': IconCircleCheck,
  'accepted': IconCircleCheck,
  'closed': IconCircleCheck,
  'rejected': IconCircleX,
  'cancelled': IconCircleX,
};

const isAlarm = ({ kind }: TimelineEvent): boolean =>
  ['clock-breached', 'check-failed', 'delivery-failed'].includes(kind);

/** Of a longer run, only the last events and the breaches are shown at first. */
const longRun = 6;
const tail = 3;

type Props = { events: TimelineEvent[]; textOf: (event: TimelineEvent) => string };

export const EventLines = ({ events, textOf }: Props) => {
  const t = useT();
  const [isOpen, setOpen] = useState(events.length <= longRun);
  const shown = isOpen ? events : events.filter((event, i) => isAlarm(event) || i >= events.length - tail);
  return (
    <>
      {shown.length < events.length ? (
        <li>
          <span className={classes.dot}>
            <IconDots {...icon} size={14} />
          </span>
          <Anchor component="button" size="xs" ta="left" lh="20px" onClick={() => setOpen(true)}>
            {t('timeline.showEvents', { n: events.length - shown.length })}
          </Anchor>
        </li>
      ) : null}
      {shown.map((event) => {
        const Icon = icons[event.kind] ?? IconPoint;
        return (
          <li key={event.seq}>
            <span className={classes.dot} data-alarm={isAlarm(event) || undefined}>
              <Icon {...icon} size={14} />
            </span>
            <div className={classes.event}>
              <span>{textOf(event)}</span>
              <When at={event.at} />
            </div>
          </li>
        );
      })}
    </>
  );
};
