/** A message that the customer did not get brings the ticket back to its agent. */
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded, isLegal } from '@perennial/domain/desk/ticket/rules';
import type { Emission } from '../draft.ts';
import type { Handler } from './handler.ts';
import { hold } from './hold.ts';
import { endHold } from './resume.ts';

export const deliveryFailed: Handler<'delivery-failed'> = (draft, { missed, ...data }, at) => {
  const { record } = draft.state;
  const { milestones } = record;
  // A customer who has accepted the solution has heard of it.
  const isMissed = missed && record.state !== 'cancelled' && milestones.acceptedAt === undefined;
  draft.emit({ kind: 'delivery-failed', at, data: { ...data, ...(isMissed && { isMissed }) } });
  if (!isMissed) return;
  const undelivered = record.undelivered ?? { since: at, deliveries: [] };
  undelivered.deliveries = [...new Set([...undelivered.deliveries, missed.delivery])];
  record.undelivered = undelivered;
  if (!missed.isOwed || isEnded(record.state)) return;
  if (milestones.respondedAt === missed.at) {
    delete milestones.respondedAt;
    undelivered.owesResponse = true;
  }
  if (record.hold?.on === 'customer') {
    undelivered.hold = record.hold.reason;
    endHold(draft, at);
  }
};

/** The customer has heard by now, or need not any more. */
export const endUndelivered = (record: TicketRecord, at: number): void => {
  if (record.undelivered?.owesResponse) record.milestones.respondedAt ??= at;
  delete record.undelivered;
};

/** Once nothing is missing, the customer gets the whole period to answer or object. */
export const deliverySettled: Handler<'delivery-settled'> = (draft, { deliveries, ...data }, at) => {
  const { record } = draft.state;
  const { milestones, undelivered } = record;
  if (!undelivered) return;
  draft.emit({ kind: 'delivery-settled', at, data });
  undelivered.deliveries = undelivered.deliveries.filter((id) => !deliveries.includes(id));
  if (undelivered.deliveries.length > 0) return;
  endUndelivered(record, at);
  if (record.state === 'resolved' && milestones.resolvedAt !== undefined)
    record.autoCloseSuspendedMs = (record.unreadSince ?? at) - milestones.resolvedAt;
  const isStillAsked = data.isResent && record.lastWriter === 'staff' && isLegal('hold', record);
  if (undelivered.hold === undefined || !isStillAsked) return;
  // The question has just been sent again, so this hold mails nobody.
  const quiet = {
    ...draft,
    emit: (event: Emission) => draft.emit({ ...event, data: { ...event.data, copied: true } }),
  };
  hold(quiet, { on: 'customer', reason: undelivered.hold }, at);
};
