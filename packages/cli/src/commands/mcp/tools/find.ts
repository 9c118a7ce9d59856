/** Tools that find tickets, articles and due work. */
import type { InboxItem, Ticket } from '@perennial/client/client';
import { openStates, ticketStates } from '@perennial/domain/desk/ticket/rules';
import { searchKinds } from '@perennial/domain/platform/search/rules';
import { z } from 'zod';
import { customerId, defineTool, pageSize } from '../tool.ts';

export const search = defineTool({
  name: 'search',
  description: 'Search tickets and knowledge articles in Chinese or English, best match first.',
  input: {
    query: z.string().trim().min(1).describe('Words, an error code or a whole question'),
    kind: z.enum(searchKinds).optional(),
    limit: z.int().min(1).max(pageSize).default(10),
  },
  run: async ({ query, kind, limit }, { api, cut }) => {
    const { items, indexing } = await api.get('/v1/search', { query: { q: query, kind, limit: limit + 1 } });
    if (items.length > limit) cut(`Only the best ${limit} matches are listed.`);
    if (indexing) cut('The search index is being updated, so matches may be missing.');
    return { items: items.slice(0, limit).map(({ matches: _matches, ...hit }) => hit) };
  },
});

export const ticketHead = (ticket: Ticket): object => {
  const { no, title, type, state, turn, level, customer, assignee, openedAt } = ticket;
  return { no, title, type, state, turn, level, customer, assignee, openedAt };
};

export const listTickets = defineTool({
  name: 'list_tickets',
  description: 'List tickets, newest first. `turn` says who must act next.',
  input: {
    customer: customerId.optional(),
    states: z.array(z.enum(ticketStates)).min(1).optional().describe('Default: all open states'),
    assignee: z.string().optional().describe('A person’s id, or - for unassigned tickets'),
    cursor: z.string().optional().describe('The `nextCursor` of the previous page'),
  },
  run: async ({ states = openStates, ...filter }, { api, cut }) => {
    const query = { ...filter, state: states.join(), limit: pageSize };
    const { items, nextCursor } = await api.get('/v1/tickets', { query });
    if (nextCursor) cut('There are more tickets. Pass `nextCursor` as `cursor`.');
    return { items: items.map(ticketHead), nextCursor };
  },
});

export const workOf = (item: InboxItem): object => {
  const { kind, no, title, action, urgency, dueAt, level, customer, site, owner, isForCustomer } = item;
  return { kind, no, title, action, urgency, dueAt, level, customer, site, owner, isForCustomer };
};

export const listDue = defineTool({
  name: 'list_due',
  description:
    'List what is due, most urgent first: tickets, draft replies, signatures, migrations, upgrades and contract obligations. Work without an `owner` is for anybody who may do it.',
  input: {
    view: z.enum(['mine', 'team']).default('mine').describe('`team` is for staff'),
    customer: customerId.optional(),
    days: z.int().min(0).default(30).describe('How far ahead periodic work is listed'),
  },
  run: async (filter, { api, cut }) => {
    const { items, total, urgent } = await api.get('/v1/inbox', { query: { ...filter, limit: pageSize } });
    if (total > items.length) cut(`Only the ${items.length} most urgent of ${total} items are listed.`);
    return { total, urgent, items: items.map(workOf) };
  },
});
