/** One attempt to page one person on one channel. */

import { type Channel, RateLimited } from '@perennial/channels/port';
import { type PageText, ticketPageText, triagePageText } from '@perennial/compose/paging';
import type { PageAttempt, PageChannel, Paging } from '@perennial/domain/desk/paging/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketStaff } from '@perennial/domain/desk/ticket/staff';
import { addressOn } from '@perennial/domain/platform/notice/channel';
import { vendorOf } from '@perennial/domain/scope/rules';
import { errorText } from '@perennial/messages/coded-error';
import { localName } from '@perennial/messages/format/name';
import { type Coded, toField } from '@perennial/messages/message';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { UseCaseDeps } from '../../../deps.ts';

export type PagingDeps = UseCaseDeps & {
  senders: Record<Exclude<PageChannel, 'email'>, Channel>;
  consoleUrl: string;
};

type Step = { paging: Paging; ticket: TicketRecord | undefined; person: TicketStaff; channel: PageChannel };

/** `waits`: the person gets time to acknowledge before the next step. */
type Sent = Pick<PageAttempt, 'result' | keyof Coded<'error'>> & { waits: boolean; deliveries?: Delivery[] };

/** A limit that ends this soon is one per minute: the person has just been paged about something else. */
const justPagedMs = 90_000;

const textOf = async (
  { store, now }: PagingDeps,
  { paging, ticket, person, channel }: Step,
  link: string,
): Promise<PageText> => {
  const { locale } = person;
  const takesReply = channel === 'email' && person.canReplyByMail;
  if (!ticket) return triagePageText(paging.title, link, locale, takesReply);
  const scope = vendorOf({ tenant: paging.tenant, requestId: `paging/${paging.id}` });
  const [customer, module, reopenings] = await Promise.all([
    store.registers.get(scope, 'customers', ticket.customer),
    store.registers.get(scope, 'modules', ticket.module),
    store.tickets.eventsOf(scope, [ticket.no], ['reopened']),
  ]);
  const reopening = reopenings.get(ticket.no)?.find(({ seq }) => paging.id === `${ticket.no}-${seq}`);
  const view = {
    ticket,
    locale,
    link,
    now: now(),
    customerName: customer?.name ?? ticket.customer,
    nameOf: () => module && localName(module, locale),
  };
  return ticketPageText(paging.title, view, takesReply, reopening?.reason);
};

/** Does not go through the delivery queue, except by email: a page must not wait behind a backlog, or be retried for days. */
export const sendPage = async (
  deps: PagingDeps,
  { paging, ticket, person, channel }: Step,
): Promise<Sent> => {
  const { tenant, id, subject, round, startedAt } = paging;
  const path = ticket ? `/tickets/${ticket.no}` : `/triage?${new URLSearchParams({ message: subject.id })}`;
  const link = `${deps.consoleUrl}${path}`;
  const { about, ...payload } = await textOf(deps, { paging, ticket, person, channel }, link);
  // With the start time, because a restore can cause a ticket's number to be reused.
  const notification = `paging/${tenant}/${id}/${startedAt}-${round}`;
  if (channel === 'email') {
    const deliveries = notify({
      id: notification,
      tenant,
      event: 'page',
      about: subject.id,
      now: deps.now(),
      to: [{ id: person.id, locale: person.locale, contacts: { email: person.contacts.email } }],
      text: () => ({ ...payload, ...(!person.canReplyByMail && { readOnly: true }) }),
    });
    return { result: 'sent', waits: true, deliveries };
  }
  try {
    await deps.senders[channel].deliver({
      key: `${notification}/${person.id}/${channel}`,
      tenant,
      thread: `${tenant}/${subject.id}`,
      to: addressOn(person.contacts, channel) ?? '',
      locale: person.locale,
      about,
      ...payload,
      page: true,
      card: { url: link, acknowledge: `paging:${id}` },
    });
    return { result: 'sent', waits: true };
  } catch (e) {
    // Whatever is wrong with one channel, even credentials that cannot be read, must not stop the others.
    const error = errorText(e);
    deps.logger.warn({ tenant, paging: id, channel, error: error.message }, 'failed to send the page');
    if (!(e instanceof RateLimited)) return { result: 'failed', ...toField('error', error), waits: false };
    // Otherwise the second P1 of a flood would run through the whole chain at once.
    return { result: 'limited', waits: (e.retryAfterMs ?? 0) <= justPagedMs };
  }
};
