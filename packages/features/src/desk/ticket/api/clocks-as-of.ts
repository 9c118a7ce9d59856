/** The clocks of a ticket as this reader may see them, now or as they were known at an earlier instant. */

import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { clocksAsOf } from '@perennial/domain/contracts/sla/as-of';
import { clocksBefore } from '@perennial/domain/contracts/sla/as-of/undo';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { clocksForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import { type DomainError, invalidField } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';

/** An ISO-8601 instant with its offset, as epoch ms. */
export const asOfQuery = z.iso
  .datetime({ offset: true, ...rule('input.timestampInQuery') })
  .transform((text) => Date.parse(text))
  .optional();

export type ClocksAt = { at: number; clocks: Clock[]; calendars: CalendarLookup };

const refuse = (code: string, message: Message): DomainError => invalidField('/asOf', code, message);

const checkAsOf = ({ no, openedAt, context }: TicketRecord, at: number, now: number): void => {
  const iso = isoIn(context.timeZone);
  if (at > now) throw refuse('future', msg('ticket.asOfFuture', { now: iso(now) }));
  if (at < openedAt) throw refuse('beforeOpening', msg('ticket.asOfEarly', { no, time: iso(openedAt) }));
};

/** The whole timeline, also what a customer does not see of it: what it says of clocks is shown by kind. */
const timelineOf = async (
  { store }: Pick<IntakeDeps, 'store'>,
  { tenant, requestId }: Scope,
  no: string,
): Promise<TicketEvent[]> => {
  const scope: Scope = { tenant, actor: systemActor, requestId };
  const events: TicketEvent[] = [];
  for (let cursor: string | undefined; ;) {
    const page = await store.tickets.timeline(scope, no, { limit: 500, ...(cursor ? { cursor } : {}) });
    events.push(...page.items);
    if (!page.nextCursor) return events;
    cursor = page.nextCursor;
  }
};

/**
 * Customers see what they were promised (kind `sla`) only.
 * @throws DomainError `request.invalid` naming `/asOf` when it lies in the future or before the opening.
 */
export const clocksAt = async (
  deps: Pick<IntakeDeps, 'store' | 'now'>,
  scope: Scope,
  record: TicketRecord,
  asOf: number | undefined,
): Promise<ClocksAt> => {
  const now = deps.now();
  if (asOf !== undefined) checkAsOf(record, asOf, now);
  const events = asOf === undefined ? [] : await timelineOf(deps, scope, record.no);
  const at = asOf ?? now;
  const before = asOf === undefined ? record.clocks : clocksBefore(record, events, at);
  const calendars = await deps.store.calendars.lookup(
    scope.tenant,
    before.map((clock) => clock.hours),
  );
  const clocks = asOf === undefined ? before : clocksAsOf(record, events, at, calendars);
  return {
    at,
    clocks: scope.customer === undefined ? clocks : clocksForCustomer(clocks),
    calendars,
  };
};
