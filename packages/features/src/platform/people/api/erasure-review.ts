/** The review list of an erasure, and what erasures of earlier releases changed. */

import { invalidField } from '@perennial/domain/errors';
import { reviewStates } from '@perennial/domain/platform/erasure/rules';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { list, page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { viewOf } from './erase.ts';
import { earlierChangeSchema, erasureSchema, reviewItemSchema } from './responses.ts';

const maxItems = 1_000;
const ids = z.array(z.string().max(64)).max(maxItems).default([]);
const cursor = z.string().max(2_000).optional();

export const erasureReviewRoutes: Routes = (app, { store }) => {
  const { erasures } = store;
  const shared = { permission: 'person.erase', tag: 'People' } as const;
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/people/:id/erase/review',
    summary: 'List what an erasure leaves for review',
    description:
      'Matching texts and contacts, and the entries, custom fields and files of the person’s tickets.',
    query: z.strictObject({
      state: z.enum(reviewStates).optional(),
      limit: z.coerce.number().int().min(1).max(maxItems).default(100),
      cursor,
    }),
    response: page(reviewItemSchema),
    handle: async (c, { readQuery, respond }) => {
      const { id } = await erasures.person(c.var.scope, c.req.param('id'));
      return respond(await erasures.items(c.var.scope, id, readQuery()));
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/people/:id/erase/review',
    summary: 'Erase or keep items of the review list',
    description: 'Erasing cannot be undone. Items that the request does not name stay open.',
    body: z.strictObject({ erase: ids, keep: ids, reason: reasonText }),
    reason: 'always',
    statuses: { 202: 'The decisions are being applied' },
    response: erasureSchema,
    handle: async (c, { readBody, respond }) => {
      const { id } = await erasures.person(c.var.scope, c.req.param('id'));
      const body = await readBody();
      if (body.erase.length + body.keep.length === 0)
        throw invalidField('/erase', 'required', msg('erasure.noDecision'));
      return respond(viewOf(await erasures.review(c.var.scope, id, body)), 202);
    },
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/erasures',
    summary: 'List erasures',
    response: list(erasureSchema),
    handle: async (c, { respond }) => respond({ items: (await erasures.list(c.var.scope)).map(viewOf) }),
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/erasures/earlier-changes',
    summary: 'List what erasures of earlier releases changed outside the person’s customer',
    description:
      'Each request searches a part of the store, so follow `nextCursor` even after an empty page.',
    query: z.strictObject({ cursor }),
    response: page(earlierChangeSchema),
    handle: async (c, { readQuery, respond }) =>
      respond(await erasures.earlierChanges(c.var.scope, readQuery().cursor)),
  });
};
