import { registerId } from '@perennial/domain/customers/register/schema';
import { rule } from '@perennial/domain/input/rule';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { withCurrentSlots } from '../queries/current-slots.ts';
import { foundNotice, tag } from './find.ts';
import { changeNoticeSchema } from './responses.ts';
import { noticeView } from './view.ts';

const query = z.strictObject({
  customer: registerId.optional(),
  silent: z.enum(['true', 'false'], rule('input.trueOnly')).default('false'),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

export const readNoticeRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/change-notices',
    permission: 'change.read',
    summary: 'List change notices, newest first',
    tag,
    query,
    response: page(changeNoticeSchema),
    handle: async (c, { readQuery, respond }) => {
      const { customer, silent, limit, cursor } = readQuery();
      const { items, nextCursor } = await store.changeNotices.list(c.var.scope, {
        limit,
        silent: silent === 'true',
        ...(customer === undefined ? {} : { customer }),
        ...(cursor === undefined ? {} : { cursor }),
      });
      const current = await Promise.all(items.map((one) => withCurrentSlots(store, c.var.scope, one)));
      return respond({ items: current.map(noticeView), ...(nextCursor ? { nextCursor } : {}) });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/change-notices/:no',
    permission: 'change.read',
    summary: 'Get a change notice',
    description: 'Includes the acknowledgement deadline and the earliest start of the change.',
    tag,
    response: changeNoticeSchema,
    handle: async (c, { respond }) => {
      const no = c.req.param('no');
      const notice = foundNotice(no, await store.changeNotices.get(c.var.scope, no));
      return respond(noticeView(await withCurrentSlots(store, c.var.scope, notice)));
    },
  });
};
