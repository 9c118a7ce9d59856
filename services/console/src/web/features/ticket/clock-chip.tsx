/** What is left of the promise that breaks first, in open hours; or whom a paused ticket waits for. */
import { Badge } from '@mantine/core';
import type { Answers } from '../../api/reporting.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { useTimeLeft } from './time-left.ts';

type Ticket = Answers['tickets']['list']['items'][number];
type Clock = Ticket['clocks'][number];

const said = words({
  paused: [(why: string) => `暂停：${why}`, (why: string) => `paused: ${why}`],
});

/** The share of the target that is left when the chip warns. */
const soon = 0.25;

const colorOf = ({ remainingMs, targetMs }: Clock): string =>
  remainingMs <= 0 ? 'red' : remainingMs < targetMs * soon ? 'orange' : 'teal';

export const ClockChip = ({ ticket: { clocks, urgent } }: { ticket: Pick<Ticket, 'clocks' | 'urgent'> }) => {
  const w = useWords(said);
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
      {w.paused(paused.pause.reason)}
    </Badge>
  ) : null;
};
