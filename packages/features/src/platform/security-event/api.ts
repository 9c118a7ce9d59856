import { notFound } from '@perennial/domain/errors';
import type { SecurityEvent } from '@perennial/domain/platform/security-event/rules';
import { securityQuery, securityReview } from '@perennial/domain/platform/security-event/schema';
import { iso } from '@perennial/domain/time/iso';
import { msg } from '@perennial/messages/message';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import { securityEventSchema } from './api/responses.ts';

const tag = 'Security events';

const view = ({ tenant: _, at, lastAt, review, ...event }: SecurityEvent) => ({
  ...event,
  at: iso(at),
  lastAt: iso(lastAt),
  ...(review ? { review: { ...review, at: iso(review.at) } } : {}),
});

export const routes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/security-events',
    permission: 'security.read',
    summary: 'List security events, newest first',
    description: '`state=open` gives the review queue.',
    tag,
    query: securityQuery,
    response: page(securityEventSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { items, nextCursor } = await store.securityEvents.list(scope, readQuery());
      return respond({ items: items.map(view), ...(nextCursor ? { nextCursor } : {}) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/security-events/:id/review',
    permission: 'security.review',
    summary: 'Review and close a security event',
    description: 'The reviewer must not be the event’s subject.',
    tag,
    body: securityReview,
    statuses: { 200: 'The event', 409: 'The event has already been reviewed' },
    response: securityEventSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      if (!(await store.securityEvents.get(scope, id))) throw notFound(msg('securityEvent.notFound', { id }));
      const { reason } = await readBody();
      const event = await store.securityEvents.review(scope, id, reason);
      if (!event) throw notFound(msg('securityEvent.notFound', { id }));
      return respond(view(event));
    },
  });
};
