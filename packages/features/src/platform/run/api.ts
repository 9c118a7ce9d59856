import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { recalculationSchema } from './api/responses.ts';
import { linesView, runView } from './api/view.ts';

const query = z.strictObject({
  /** Tickets; each brings a line for every clock that moves. */
  limit: z.coerce.number().int().min(1).max(500).default(100),
  cursor: z.string().max(200).optional(),
});

export const routes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/runs/:id',
    permission: 'contract.read',
    summary: 'Get an SLA recalculation',
    description: 'Items are in processing order. `limit` counts tickets.',
    tag: 'Contracts',
    query,
    response: recalculationSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { limit, cursor } = readQuery();
      const run = await store.runs.get(scope, c.req.param('id'));
      if (!run) throw notFound(msg('run.notFound', { id: c.req.param('id') }));
      const page = { limit, ...(cursor === undefined ? {} : { cursor }) };
      const { items, nextCursor } = await store.runs.items(scope, run.id, page);
      return respond({
        ...runView(run),
        items: linesView(scope, items, run.timeZone),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
};
