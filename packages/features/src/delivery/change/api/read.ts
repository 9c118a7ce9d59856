import { registerId } from '@perennial/domain/customers/register/schema';
import { changeKinds, changeStates } from '@perennial/domain/delivery/change/rules';
import { rule } from '@perennial/domain/input/rule';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findChange, tag } from './find.ts';
import { changeSchema } from './responses.ts';
import { changeView } from './view.ts';

const query = z.strictObject({
  state: z.enum(changeStates).optional(),
  kind: z.enum(changeKinds).optional(),
  customer: registerId.optional(),
  model: z
    .string()
    .regex(/^C-\d{1,12}$/, rule('change.numberFormat'))
    .optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

export const readChangeRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/changes',
    permission: 'change.read',
    summary: 'List changes, newest first',
    tag,
    query,
    response: page(changeSchema),
    handle: async (c, { readQuery, respond }) => {
      const { state, kind, customer, model, limit, cursor } = readQuery();
      const { items, nextCursor } = await store.changes.list(c.var.scope, {
        limit,
        ...(state === undefined ? {} : { state }),
        ...(kind === undefined ? {} : { kind }),
        ...(customer === undefined ? {} : { customer }),
        ...(model === undefined ? {} : { model }),
        ...(cursor === undefined ? {} : { cursor }),
      });
      return respond({ items: items.map(changeView), ...(nextCursor ? { nextCursor } : {}) });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/changes/:no',
    permission: 'change.read',
    summary: 'Get a change',
    tag,
    response: changeSchema,
    handle: async (c, { respond }) =>
      respond(changeView(await findChange(store, c.var.scope, c.req.param('no')))),
  });
};
