/** The triage inbox, the log of inbound messages, and the senders that agents have linked. */

import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { adoptBody, dismissBody, inboundQuery } from '@perennial/domain/desk/inbound/schema';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import { localizeFindings } from '@perennial/messages/findings';
import { msg } from '@perennial/messages/message';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import { needReason } from '@perennial/service-kit/reason';
import { list, page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { adoptInbound } from '../actions/adopt.ts';
import { confirmReview, dismissInbound } from '../actions/escalate.ts';
import { inboundSchema, inboundSummarySchema, senderLinkSchema } from './responses.ts';

const tag = 'Inbound messages';

const inLanguage = (c: Context, message: InboundMessage): InboundMessage => ({
  ...message,
  ...localizeFindings({ triage: message.triage }, localeOf(c), surfaceOf(c)),
});

export const inboundRoutes: Routes = (app, deps) => {
  const { store } = deps;
  const find = async (scope: Scope, id: string): Promise<InboundMessage> => {
    const message = await store.inbound.get(scope, id);
    if (!message) throw notFound(msg('inbound.notFound', { id }));
    return message;
  };
  route(app, {
    method: 'get',
    path: '/v1/inbound',
    permission: 'inbound.read',
    summary: 'List inbound messages',
    tag,
    query: inboundQuery,
    response: page(inboundSchema),
    handle: async (c, { readQuery, respond }) => {
      const found = await store.inbound.list(c.var.scope, readQuery());
      const items = found.items.map(({ quoted: _, ...one }) =>
        inLanguage(c, { ...one, text: shorten(one.text, 200) }),
      );
      return respond({ ...found, items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/inbound-summary',
    permission: 'inbound.read',
    summary: 'Count the messages in the triage inbox',
    tag,
    response: inboundSummarySchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const [counts, phones] = await Promise.all([
        store.inbound.summary(scope),
        store.channels.enabled('cti', scope.tenant),
      ]);
      return respond({ ...counts, hasPhone: phones.length > 0 });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/inbound/:id',
    permission: 'inbound.read',
    summary: 'Get an inbound message',
    tag,
    response: inboundSchema,
    handle: async (c, { respond }) => {
      const message = await find(c.var.scope, c.req.param('id'));
      return respond(inLanguage(c, message));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/inbound/:id/adopt',
    permission: 'inbound.triage',
    summary: 'Open a ticket from a message, or add it to one',
    description:
      'For a message that waits in the triage inbox or was set aside. The SLA counts from when it arrived.',
    tag,
    body: adoptBody,
    response: inboundSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      await find(scope, id);
      return respond(await adoptInbound(deps, scope, id, await readBody()));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/inbound/:id/dismiss',
    permission: 'inbound.triage',
    summary: 'Take a message out of the triage inbox',
    description: 'It stays in the log, and can still be adopted.',
    tag,
    body: dismissBody,
    response: z.object({ dismissed: z.number() }),
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      await find(scope, id);
      return respond({ dismissed: await dismissInbound(store, scope, id, await readBody()) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/inbound/:id/confirm-outage',
    permission: 'inbound.triage',
    summary: 'Confirm that a message reports an outage',
    description:
      'For the triage reason `maybeOutage`. Its ticket becomes a P1, counted from when the message arrived. A resolved one is reopened.',
    tag,
    response: inboundSchema,
    handle: async (c, { respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      await confirmReview(deps, scope, await find(scope, id));
      return respond(await find(scope, id));
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/senders',
    permission: 'inbound.read',
    summary: 'List the addresses that were linked to a customer',
    tag,
    response: list(senderLinkSchema),
    handle: async (c, { respond }) => respond({ items: await store.senders.links(c.var.scope) }),
  });
  route(app, {
    method: 'delete',
    path: '/v1/senders/:id',
    permission: 'inbound.triage',
    summary: 'Unlink an address from its customer',
    tag,
    reason: 'always',
    response: senderLinkSchema,
    handle: async (c, { respond }) => {
      const id = c.req.param('id');
      const link = await store.senders.unlink(c.var.scope, id, needReason(c, msg('inbound.senderRemoved')));
      if (!link) throw notFound(msg('inbound.senderNotFound', { id }));
      return respond(link);
    },
  });
};
