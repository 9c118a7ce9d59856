import type { Client, TicketDetail, TimelineEvent } from '@perennial/client/client';
import { attachmentsOf, isWriting } from '@perennial/domain/desk/ticket/message/rules';
import { wordsForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { z } from 'zod';
import { defineTool, pageSize, recordNumber } from '../tool.ts';
import { ticketHead } from './find.ts';

const timelineOf = async (api: Client, no: string, cursor?: string): Promise<TimelineEvent[]> => {
  const query = { limit: 500, cursor };
  const { items, nextCursor } = await api.get('/v1/tickets/{no}/timeline', { params: { no }, query });
  return nextCursor ? [...items, ...(await timelineOf(api, no, nextCursor))] : items;
};

const textOf = ({ data, reason }: Pick<TimelineEvent, 'data' | 'reason'>): unknown =>
  data.text ?? data.summary ?? data.plan ?? data.what ?? data.note ?? reason;

/** Besides notes, the reasons that staff give for public steps are internal. */
const isInternal = (event: TimelineEvent): boolean =>
  event.visibility === 'internal' ||
  textOf(wordsForCustomer({ ...event, data: event.data as TicketEvent['data'] })) !== textOf(event);

const entryOf = (event: TimelineEvent): object => {
  const { seq, at, kind, actor } = event;
  const files = attachmentsOf(event).map(({ name }) => name);
  const isCustomers = kind === 'message-received' || actor.kind === 'customer';
  return {
    seq,
    at,
    kind,
    from: isCustomers ? 'customer' : 'vendor',
    by: actor.name ?? actor.id,
    ...(isInternal(event) && { internal: true }),
    text: textOf(event),
    ...(files.length > 0 && { files }),
  };
};

const detailsOf = (ticket: TicketDetail): object => {
  const { description, requester, fields, tags, hold, plan, sources, files = [] } = ticket;
  return {
    ...ticketHead(ticket),
    description,
    // An unknown field holds only a default.
    module: sources.module === 'unknown' ? null : ticket.module,
    impact: sources.impact === 'unknown' ? null : ticket.impact,
    requester: requester.name,
    fields,
    tags,
    hold: hold && { on: hold.on, since: hold.since, until: hold.until },
    nextSteps: plan?.nextSteps,
    files: files.map(({ name }) => name),
  };
};

const siteOf = ({ site, sources, context }: TicketDetail): object | null => {
  if (sources.site === 'unknown') return null;
  const { siteName, routing: _routing, automatedChecks: _checks, rollbackSteps: _steps, ...facts } = context;
  return { id: site, name: siteName, ...facts };
};

export const getTicket = defineTool({
  name: 'get_ticket',
  description:
    'Read a ticket: its conversation (newest first), due times, site context, waiting draft replies, and the solutions of similar tickets and articles. `internal` entries are not for the customer. Null means unknown.',
  input: {
    no: recordNumber('T-1001'),
    before: z.int().min(1).optional().describe('Lists only the entries with a lower `seq`'),
    limit: z.int().min(1).max(pageSize).default(pageSize).describe('Fewer entries leave more room for each'),
  },
  run: async ({ no, before = Infinity, limit }, { api, me, cut }) => {
    const params = { no };
    const [ticket, events, similar, drafts] = await Promise.all([
      api.get('/v1/tickets/{no}', { params }),
      timelineOf(api, no),
      api.get('/v1/tickets/{no}/similar', { params }),
      // A refused request would be logged as a security event.
      me().then(({ may }) =>
        may.includes('command:updates') ? api.get('/v1/tickets/{no}/reply-drafts', { params }) : undefined,
      ),
    ]);
    const entries = events.filter((event) => event.seq < before && (isWriting(event) || textOf(event)));
    const shown = entries.slice(-limit);
    if (shown.length < entries.length)
      cut(
        `${entries.length - shown.length} earlier entries are left out. Pass \`before\`: ${shown[0]?.seq}.`,
      );
    return {
      ticket: detailsOf(ticket),
      due: ticket.clocks.map(({ name, kind, state, dueAt, breachedAt }) => ({
        name,
        kind,
        state,
        dueAt,
        breachedAt,
      })),
      site: siteOf(ticket),
      conversation: shown.toReversed().map(entryOf),
      draftReplies: drafts?.items.map(({ text, by, savedAt }) => ({ text, by: by.id, savedAt })),
      similar,
    };
  },
});
