import { notFound } from '@perennial/domain/errors';
import { reviewBody } from '@perennial/domain/platform/oversight/schema';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import { oversightQueue } from '@perennial/store/platform/oversight/queue';
import type { Routes } from '../../api-deps.ts';
import { requirePerson } from '../approval/api/index.ts';
import { ticketReviewSchema } from './api/responses.ts';

/** The queue itself is reporting's to show. */
export const routes: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/oversight',
    permission: 'oversight.sign',
    summary: 'Record the QA review of a sampled ticket',
    description:
      'States whether its priorities, holds and reopenings were correct. The reviewer must not have worked on the ticket.',
    tag: 'Reports',
    body: reviewBody,
    statuses: { 200: 'The review', 409: 'You have worked on the ticket' },
    response: ticketReviewSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      requirePerson(scope);
      const body = await readBody();
      const queue = await oversightQueue(store, scope, body);
      if (!queue) throw notFound(msg('contract.notFound', { contract: body.contract }));
      if (!queue.tickets.some(({ ticket }) => ticket === body.ticket)) {
        const message = msg('oversight.notSampled', { ticket: body.ticket, period: body.period });
        throw invalid([{ path: '/ticket', code: 'notDrawn', ...message }]);
      }
      const { at, ...review } = await store.oversight.sign(scope, queue.customer, body);
      return respond({ ...review, at: new Date(at).toISOString() });
    },
  });
};
