/** The live board of open tickets as text. */
import { styleText } from 'node:util';
import type { RouterOutputs } from '@perennial/cli-kit/http/reporting';
import { named, t } from '@perennial/cli-kit/language';
import { formatDuration, formatTime, joined, lines } from '@perennial/cli-kit/output/format';
import { fitToScreen, hiddenRows, type LiveView, stateText } from '@perennial/cli-kit/output/live';
import { wideTable } from '@perennial/cli-kit/output/table';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { oneLine } from '@perennial/domain/text/rules';

export type LiveTicket = RouterOutputs['tickets']['list']['items'][number];

export type Card = Pick<LiveTicket, 'no' | 'level' | 'state' | 'title' | 'site' | 'module'> & {
  assignee: string;
  /** The running clock that is due first, with its due time in epoch ms. */
  due?: { clock: string; at: number };
  /** Why the clocks are paused, if none is running. */
  paused?: string;
};

/** Undefined for a ticket that has left the board. */
export const cardOf = (ticket: LiveTicket): Card | undefined => {
  const { no, level, state, title, site, module, clocks } = ticket;
  if (isEnded(state)) return undefined;
  const card = { no, level, state, title, site, module, assignee: ticket.assignee ?? ticket.group ?? '' };
  const [due] = clocks
    .flatMap(({ name, ticking, dueAt }) => (ticking && dueAt ? { clock: name, at: Date.parse(dueAt) } : []))
    .sort((a, b) => a.at - b.at);
  const paused = clocks.find((clock) => clock.state === 'paused');
  if (due) return { ...card, due };
  return paused ? { ...card, paused: paused.pause?.reason ?? '' } : card;
};

const byDue = (a: Card, b: Card): number =>
  (a.due?.at ?? Number.MAX_SAFE_INTEGER) - (b.due?.at ?? Number.MAX_SAFE_INTEGER) || (a.no < b.no ? -1 : 1);

const timeLeft = ({ due, paused }: Card, now: number): string =>
  due ? formatDuration(due.at - now) : paused === undefined ? '' : named('clockState', 'paused');

const slaOf = ({ due, paused = '' }: Card, now: number): string =>
  due ? joined(' ', named('clock', due.clock), due.at <= now && named('clockState', 'breached')) : paused;

/** Red once breached, yellow in the last hour. */
const colored = (line: string, card: Card | undefined, now: number): string => {
  if (!card?.due || card.due.at - now >= 3_600_000) return line;
  return styleText(card.due.at <= now ? 'red' : 'yellow', line, { validateStream: false });
};

export type BoardView = LiveView & { cards: Iterable<Card>; now: number; color: boolean };

export const renderBoard = (view: BoardView): string => {
  const { now, screen } = view;
  const cards = [...view.cards].sort(byDue);
  // Leaves room for the title, the headings and the count of hidden rows.
  const shown = screen ? cards.slice(0, Math.max(1, screen.rows - 3)) : cards;
  const breached = cards.filter(({ due }) => due && due.at <= now).length;
  const counts = t('ticket.boardCounts', { open: cards.length, breached });
  const rows = shown.map((card) => {
    const { no, level, state, site, module, assignee, title } = card;
    const clock = { remaining: timeLeft(card, now), sla: slaOf(card, now) };
    return { no, level, state: named('ticketState', state), ...clock, site, module, assignee, title };
  });
  const title = joined(' · ', formatTime(now), counts, stateText(view.state));
  return fitToScreen(lines(title, wideTable(rows), hiddenRows(cards.length - shown.length)), view)
    .split('\n')
    .map((line, i) => (view.color ? colored(line, shown[i - 2], now) : line))
    .join('\n');
};

/** One change as one line, for a log. */
export const renderLine = (card: Card, now: number): string =>
  joined(
    '  ',
    formatTime(now),
    card.no,
    card.level,
    named('ticketState', card.state),
    joined(' ', slaOf(card, now), timeLeft(card, now)) || '-',
    oneLine(card.title),
  );
