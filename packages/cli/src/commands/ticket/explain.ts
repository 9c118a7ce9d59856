/** How a clock's due time was calculated: the counted, paused and closed periods, and their running total. */

import { inLanguage, named, t } from '@perennial/cli-kit/language';
import {
  formatTime,
  joined,
  labelled,
  lines,
  paragraphs,
  twoDigits,
  versioned,
} from '@perennial/cli-kit/output/format';
import { type Heading, heading, wideTable } from '@perennial/cli-kit/output/table';
import type { ClockExplanation, TicketExplanation } from '@perennial/client/client';
import { dueTime } from './render.ts';

/** `h:mm:ss`, with milliseconds if there are any, so that the rows add up exactly. */
export const exactDuration = (ms: number): string => {
  const seconds = Math.floor(ms / 1000);
  const text = `${Math.floor(seconds / 3600)}:${twoDigits(Math.floor(seconds / 60) % 60)}:${twoDigits(seconds % 60)}`;
  return ms % 1000 === 0 ? text : `${text}.${String(ms % 1000).padStart(3, '0')}`;
};

const periodText = ({ window, pause, closed }: ClockExplanation['entries'][number]): string => {
  if (window) return inLanguage(window.name, window.nameZh) || t(`ticket.open.${window.kind}`);
  if (closed) return labelled(t(`ticket.closed.${closed.kind}`), inLanguage(closed.name, closed.nameZh));
  if (!pause) return '';
  const why = joined(', ', pause.reason, pause.by);
  return joined(' ', t(`ticket.paused.${pause.on}`), why && `(${why})`);
};

const clockSheet = (clock: ClockExplanation): string => {
  const { policy, calendar, missingHolidayYears: years = [] } = clock;
  const fact = (name: Heading, value: string): string => `${heading(name)} ${value}`;
  return paragraphs(
    lines(
      joined(
        '  ',
        named('clock', clock.name),
        named('clockKind', clock.kind),
        clock.level,
        named('clockState', clock.state),
        fact('due', clock.dueAt ? dueTime(clock) : t('ticket.dueUnknown')),
      ),
      joined(
        '  ',
        fact('target', exactDuration(clock.targetMs)),
        fact('elapsed', exactDuration(clock.elapsedMs)),
        fact('remaining', exactDuration(clock.remainingMs)),
        fact('contract', joined(' ', policy.contract, `v${policy.version}`, policy.phase)),
        calendar && fact('calendar', versioned(calendar)),
      ),
      years.length > 0 && t('ticket.missingHolidays', { years: years.join(', ') }),
      wideTable(
        clock.entries.map((entry) => ({
          from: formatTime(entry.from),
          to: formatTime(entry.to),
          description: periodText(entry),
          counted: entry.countedMs > 0 && exactDuration(entry.countedMs),
          runningTotal: exactDuration(entry.totalMs),
          note: entry.ahead && t('ticket.projected'),
        })),
      ),
    ),
    wideTable(
      clock.revisions.map(({ revision, at, reason, oldDueAt, newDueAt, actor }) => ({
        revision,
        time: formatTime(at),
        reason: t(`ticket.revision.${reason}`),
        oldDue: formatTime(oldDueAt),
        newDue: formatTime(newDueAt),
        actor,
      })),
    ),
  );
};

export const explanationSheet = ({ ticket, asOf, clocks }: TicketExplanation): string =>
  paragraphs(
    `${ticket}  ${t('output.asOf', { time: formatTime(asOf) })}`,
    paragraphs(...clocks.map(clockSheet)) || t('output.empty'),
  );
