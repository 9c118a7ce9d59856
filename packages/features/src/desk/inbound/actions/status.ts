/** A customer's tickets with their state and next due time, for channels that answer a status request. */

import { firstDeadline } from '@perennial/domain/desk/ticket/open';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { openStates } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import { label, labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { Store } from '../../../store.ts';

export type TicketStatus = Pick<TicketRecord, 'no' | 'title' | 'level' | 'state'> & {
  timeZone: string;
  /** The running SLA clock that is due first. */
  due?: { clock: string; dueAt: number };
};

const maxListed = 10;

export const statusOf = ({ no, title, level, state, clocks, context }: TicketRecord): TicketStatus => {
  const due = firstDeadline(clocks.filter((clock) => clock.state === 'running'));
  return { no, title, level, state, timeZone: context.timeZone, ...(due && { due }) };
};

/** The ticket with this number, or without one the newest open tickets. `scope` decides which can be seen. */
export const ticketStatuses = async (
  { tickets }: Pick<Store, 'tickets'>,
  scope: Scope,
  no?: string,
): Promise<TicketStatus[]> => {
  if (no === undefined)
    return (await tickets.list(scope, { state: openStates, limit: maxListed })).items.map(statusOf);
  const found = await tickets.get(scope, no);
  return found ? [statusOf(found.record)] : [];
};

/** Another customer's ticket reads exactly as one that does not exist. */
export const statusText = (statuses: readonly TicketStatus[], locale: Locale, asked?: string): string => {
  const t = mailMessages(locale);
  if (statuses.length === 0)
    return asked ? t('inbound.statusUnknown', { no: asked }) : t('inbound.statusNone');
  return statuses
    .map(({ no, title, level, state, due, timeZone }) => {
      const line = t('inbound.statusLine', {
        no,
        title: oneLine(title, 40),
        level,
        state: label(locale, 'ticketState', state),
      });
      if (!due) return line;
      const clock = labelOrId(locale, 'clock', due.clock);
      return t('inbound.statusDue', { line, clock, due: formatDeadline(due.dueAt, timeZone, locale) });
    })
    .join('\n');
};
