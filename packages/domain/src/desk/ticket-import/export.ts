/** Turns a ticket into the exchange format. */

import { isoIn } from '../../contracts/calendar/iso.ts';
import type { TicketEvent } from '../../platform/audit/rules.ts';
import { passagesOfEvent, typedIn } from '../../platform/search/ticket-text.ts';
import { placeFields, sourceOf } from '../ticket/context/rules.ts';
import { attachmentsOf, isMessage } from '../ticket/message/rules.ts';
import type { TicketRecord } from '../ticket/record/rules.ts';
import { isAcceptedByStaff } from '../ticket/satisfaction.ts';
import { isByCustomer } from '../ticket/text-readers.ts';
import type { ExchangeMessage, ExchangeTicket } from './schema.ts';

/** The `source` of tickets that were opened in this vendor's Perennial. */
export const ownSource = (tenant: string): string => `perennial:${tenant}`;

/** The actor ID of an imported message whose author is not among the vendor's people. */
export const unknownAuthor = 'imported';

export type Exported = {
  record: TicketRecord;
  events: readonly TicketEvent[];
  /** The names of people by ID, and of the ticket's own attachments by hash. */
  names: ReadonlyMap<string, string>;
};

const textsOf = (event: TicketEvent): { visibility: TicketEvent['visibility']; text: string }[] =>
  isMessage(event.kind)
    ? [{ visibility: event.visibility, text: String(event.data.text ?? '') }]
    : [...Map.groupBy(passagesOfEvent(event), ({ internal }) => internal)].map(([isInternal, passages]) => ({
        visibility: isInternal ? 'internal' : 'public',
        text: passages.map(({ text }) => text).join('\n'),
      }));

/** Plans, fixes and reasons become messages too, each as visible as it was. */
const messagesOf = ({ record, events, names }: Exported, iso: (at: number) => string): ExchangeMessage[] => {
  const steps = new Set<string>();
  const messages = events.flatMap((event): ExchangeMessage[] => {
    const { kind, at, actor, data } = event;
    const author =
      typeof data.from === 'string' ? data.from : (actor.name ?? names.get(actor.id) ?? actor.id);
    return textsOf(event).flatMap(({ visibility, text }): ExchangeMessage | [] => {
      // A fix's summary is in the events of both its proposal and its resolution.
      if (!isMessage(kind) && (text === '' || steps.has(`${visibility} ${text}`))) return [];
      steps.add(`${visibility} ${text}`);
      const files = visibility === event.visibility ? attachmentsOf(event) : [];
      return {
        at: iso(at),
        ...(author === unknownAuthor ? {} : { author }),
        from: kind === 'message-received' || isByCustomer(event) ? 'customer' : 'staff',
        visibility,
        text,
        attachments: files.map(({ name, sha256 }) => ({ name, sha256 })),
      };
    });
  });
  const change = typedIn(record.changeRecord).join('\n');
  const at = iso(events.at(-1)?.at ?? record.updatedAt);
  return change === ''
    ? messages
    : [...messages, { at, from: 'staff', visibility: 'public', text: change, attachments: [] }];
};

export const exchangeTicketOf = (exported: Exported): ExchangeTicket => {
  const { record, names } = exported;
  const { no, title, description, state, type, level, impact, urgency, channel, customer, site, module } =
    record;
  const { imported, requester, assignee, rating, milestones } = record;
  const iso = isoIn(record.context.timeZone);
  const closedAt = milestones.closedAt ?? milestones.cancelledAt ?? milestones.resolvedAt;
  const { name, ...contacts } = requester;
  const unknown = placeFields.filter((field) => sourceOf(record, field) === 'unknown');
  return {
    source: imported?.source ?? ownSource(record.tenant),
    id: imported?.id ?? no,
    aliases: imported ? [...new Set([...(imported.aliases ?? []), no])].slice(-10) : [],
    title,
    description,
    state,
    type,
    level,
    impact,
    urgency,
    channel,
    customer,
    site,
    module,
    ...(unknown.length > 0 && { unknown }),
    requester: name === '' ? contacts : requester,
    ...(assignee === undefined ? {} : { assignee }),
    tags: record.tags ?? [],
    ...(record.requestType && { requestType: record.requestType.name }),
    ...(record.fields && { fields: record.fields }),
    ...(rating === undefined || isAcceptedByStaff(exported.events) ? {} : { rating }),
    openedAt: iso(imported?.openedAt ?? record.openedAt),
    ...(closedAt === undefined ? {} : { closedAt: iso(closedAt) }),
    attachments: record.attachments.map((sha256) => ({
      name: record.attachmentNames?.[sha256] ?? names.get(sha256) ?? sha256,
      sha256,
    })),
    messages: messagesOf(exported, iso),
  };
};
