/** The knowledge base beside tickets: suggestions, a draft from a solved ticket, and searches that found nothing. */

import { articleFromTicket } from '@perennial/domain/desk/article/from-ticket';
import { imageTypes } from '@perennial/domain/desk/article/rules';
import { suggestionQuery } from '@perennial/domain/desk/article/suggestion-query';
import { attachmentsOf, maxAttachments } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError } from '@perennial/domain/errors';
import { may } from '@perennial/domain/platform/access/policy';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { missDays } from '@perennial/store/desk/article/search-misses';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { findTicket } from '../../ticket/api/index.ts';
import { checkText } from './findings.ts';
import { contentSchema, detailSchema, hitSchema, missSchema } from './responses.ts';
import { tag } from './view.ts';

const textQuery = z.strictObject({ q: z.string().trim().min(1).max(500) });
const similarSchema = model('SimilarRecords', { tickets: z.array(hitSchema), articles: z.array(hitSchema) });
const draftSchema = model('ArticleDraft', { content: contentSchema, findings: z.array(detailSchema) });

const imagesIn = async (
  store: Store,
  scope: Scope,
  ticket: TicketRecord,
  events: TicketEvent[],
): Promise<{ sha256: string; name: string }[]> => {
  const files = new Map(events.flatMap(attachmentsOf).map((file) => [file.sha256, file]));
  const opening = [];
  for (const sha256 of ticket.attachments.filter((one) => !files.has(one))) {
    const file = await store.attachments.get(scope, sha256);
    if (file) opening.push({ name: '', ...file.meta });
  }
  return [...opening, ...files.values()]
    .filter(({ type }) => imageTypes.includes(type))
    .slice(0, maxAttachments);
};

export const suggestionRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/article-suggestions',
    permission: 'article.read',
    summary: 'Suggest articles for the text of a new ticket',
    tag,
    query: textQuery,
    response: list(hitSchema),
    handle: async (c, { readQuery, respond }) => {
      const items = await store.search.query(c.var.scope, {
        ...suggestionQuery(readQuery().q),
        kind: 'article',
      });
      return respond({ items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/similar',
    permission: 'ticket.read',
    summary: 'List solved tickets and articles that resemble a ticket',
    description: 'A ticket’s `snippet` is the start of its answer.',
    tag,
    response: similarSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { no, title, description } = (await findTicket(store, scope, c.req.param('no'))).record;
      const query = { ...suggestionQuery(`${title}\n${description}`), exclude: no };
      const [tickets, articles] = await Promise.all([
        store.search.query(scope, { ...query, kind: 'ticket', solvedOnly: true, snippet: 'answer' }),
        may(scope, 'article.read') ? store.search.query(scope, { ...query, kind: 'article' }) : [],
      ]);
      return respond({ tickets, articles });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/article-draft',
    permission: 'article.write',
    summary: 'Propose an article for a solved ticket',
    description: 'Stores nothing. Internal notes and their files are left out.',
    tag,
    response: draftSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      const { no, state } = record;
      if (state !== 'resolved' && state !== 'closed')
        throw new DomainError('ticket.illegalTransition', msg('article.ticketNotSolved', { no }));
      const timeline = await everyItem((page) => store.tickets.timeline(scope, no, page));
      const events = timeline.filter(({ visibility }) => visibility === 'public');
      const content = articleFromTicket(record, events, await imagesIn(store, scope, record, events));
      return respond({
        content,
        findings: await checkText(store, scope, `${content.title}\n${content.body}`, no),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/search-misses',
    permission: 'article.write',
    summary: `List the 100 most frequent searches of the last ${missDays} days that found nothing`,
    tag,
    response: list(missSchema),
    handle: async (c, { respond }) => respond({ items: await store.searchMisses.list(c.var.scope, 100) }),
  });
};
