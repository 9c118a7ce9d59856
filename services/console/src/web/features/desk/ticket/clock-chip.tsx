/** The business time left on the most urgent clock, or why the ticket is paused. */

import { Badge } from '@mantine/core';
import type { Answers } from '../../../api/reporting.ts';
import { useT } from '../../../i18n/hooks.ts';
import { useTimeLeft } from './time-left.ts';

type Ticket = Answers['tickets']['list']['items'][number];
type Clock = Ticket['clocks'][number];

/** The share of the target that is left when the chip warns. */
const soon = 0.25;

export const colorOf = ({ remainingMs, targetMs }: Pick<Clock, 'remainingMs' | 'targetMs'>): string =>
  remainingMs <= 0 ? 'red' : remainingMs < targetMs * soon ? 'orange' : 'teal';

export const ClockChip = ({ ticket: { clocks, urgent } }: { ticket: Pick<Ticket, 'clocks' | 'urgent'> }) => {
  const t = useT();
  const timeLeft = useTimeLeft();
  const clock = clocks.find(({ name }) => name === urgent?.clock);
  if (clock)
    return (
      <Badge size="sm" variant="light" color={colorOf(clock)} tt="none">
        {timeLeft(clock)}
      </Badge>
    );
  const paused = clocks.find(({ pause }) => pause !== undefined);
  return paused?.pause ? (
    <Badge size="sm" variant="light" color="gray" tt="none" title={paused.pause.reason}>
      {t('clockState.paused')}
    </Badge>
  ) : null;
};
