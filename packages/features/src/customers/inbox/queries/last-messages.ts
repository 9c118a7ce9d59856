import { attachmentsOf } from '@perennial/domain/desk/ticket/message/rules';
import { wordsForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import { wordsIn, writerOf } from '@perennial/domain/desk/ticket/turn/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { oneLine } from '@perennial/domain/text/rules';
import type { Work } from '@perennial/feature-kit/record/entry';
import type { Collections } from '@perennial/store/core/collections';
import { tenantKey } from '@perennial/store/core/tenant-key';

type LastMessage = {
  from: 'customer' | 'staff';
  by?: string;
  name?: string | undefined;
  text: string;
  at: number;
};

const maxLength = 160;

const messageOf = (event: TicketEvent): LastMessage => {
  const { actor, data, at } = event;
  // Staff who record a call are not its author.
  const caller = typeof data.from === 'string' ? data.from : undefined;
  const text =
    wordsIn(wordsForCustomer(event)) ||
    attachmentsOf(event)
      .map(({ name }) => name)
      .join(', ');
  return {
    from: writerOf(event) === 'customer' ? 'customer' : 'staff',
    ...(data.channel ? { name: caller } : { name: actor.name, by: actor.id }),
    text,
    at,
  };
};

/** The last public message of each ticket among the work, or else its description, by ticket number. */
export const lastMessageReader =
  ({ events, tickets }: Collections) =>
  async (tenant: string, work: readonly Work[]): Promise<Map<string, LastMessage>> => {
    const own = work.filter(({ kind }) => kind === 'ticket');
    const eventIds = own.flatMap(({ no, lastSeq }) => (lastSeq ? `ticket/${tenant}/${no}/${lastSeq}` : []));
    const ticketIds = own.flatMap(({ no, lastSeq }) => (lastSeq ? [] : tenantKey(tenant, no)));
    const [written, described] = await Promise.all([
      eventIds.length === 0
        ? []
        : events
            .find({ _id: { $in: eventIds }, visibility: 'public' }, { projection: { 'event.changes': 0 } })
            .toArray(),
      ticketIds.length === 0
        ? []
        : tickets
            .find({ _id: { $in: ticketIds } })
            .project<LastMessage & { no: string }>({
              _id: 0,
              no: '$record.no',
              from: 'customer',
              name: '$record.requester.name',
              text: { $substrCP: ['$record.description', 0, 2 * maxLength] },
              at: '$openedAt',
            })
            .toArray(),
    ]);
    const all = [...described, ...written.map(({ no, event }) => ({ no, ...messageOf(event) }))];
    return new Map(
      all.map(({ no, ...message }) => [no, { ...message, text: oneLine(message.text, maxLength) }]),
    );
  };
