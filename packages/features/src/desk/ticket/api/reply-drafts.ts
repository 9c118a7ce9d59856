/** Replies that are saved for staff to review. Nothing here is sent to the customer. */

import { openStates } from '@perennial/domain/desk/ticket/rules';
import { statement } from '@perennial/domain/desk/ticket/schema';
import { DomainError } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { msg } from '@perennial/messages/message';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { replyDraftDays } from '@perennial/store/desk/reply-draft/repository';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findTicket } from './find.ts';

const draftSchema = model('ReplyDraft', {
  id: z.string(),
  text: z.string(),
  by: z.object({ id: z.string(), kind: z.string() }),
  seq: z.number().describe('The ticket’s last event when it was saved'),
  savedAt: instant,
});

export const replyDraftRoutes: Routes = (app, { store }) => {
  const shared = { permission: 'command:updates', tag: 'Tickets' } as const;
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/tickets/:no/reply-drafts',
    summary: 'List a ticket’s draft replies, oldest first',
    response: list(draftSchema),
    handle: async (c, { respond }) => {
      const { record } = await findTicket(store, c.var.scope, c.req.param('no'));
      return respond({ items: await store.replyDrafts.list(c.var.scope, record.no) });
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/tickets/:no/reply-drafts',
    summary: 'Save a draft reply, for staff to review and send',
    description: `It replaces the caller’s earlier draft for this ticket, and is kept for ${replyDraftDays} days. A public reply that contains its text removes it.`,
    body: closed({ text: statement }),
    response: draftSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      const { text } = await readBody();
      if (!openStates.some((state) => state === record.state))
        throw new DomainError('ticket.illegalTransition', msg('ticket.endedForDraft', { no: record.no }));
      return respond(await store.replyDrafts.save(scope, record, text));
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/tickets/:no/reply-drafts/remove',
    summary: 'Remove a draft reply that is not wanted, or was sent in other words',
    body: closed({ id: z.uuid(), outcome: z.enum(['discarded', 'sent']).default('discarded') }),
    response: list(draftSchema),
    statuses: { 200: 'The remaining drafts, also if this one was already gone' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      const { id, outcome } = await readBody();
      await store.replyDrafts.remove(scope, record.no, id, outcome);
      return respond({ items: await store.replyDrafts.list(scope, record.no) });
    },
  });
};
