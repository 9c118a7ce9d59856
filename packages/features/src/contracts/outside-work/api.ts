import { invalidField } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import { date } from '@perennial/domain/platform/record/schema';
import { dateAt, includes } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { findContract } from '../contract/api/index.ts';
import { categories } from './categories.ts';

const tag = 'Contracts';
const category = z.enum(categories);
const workSchema = model('OutsideWork', { no: z.string(), title: z.string(), category, on: z.string() });

export const routes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/outside-work',
    permission: 'contract-year.read',
    summary: 'List the work that the vendor did outside Perennial, newest first',
    tag,
    response: list(workSchema),
    handle: async (c, { respond }) => {
      const { id: contract } = await findContract(store, c.var.scope, c.req.param('id'));
      const { items } = await store.outsideWork.list(c.var.scope, { contract, isRemoved: false });
      return respond({ items: items.toSorted((a, b) => b.on.localeCompare(a.on)) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/outside-work',
    permission: 'outside-work.write',
    summary: 'Record work that was done outside Perennial',
    description: 'It counts in the contract year and the reports. It draws no allowance, and is not charged.',
    tag,
    body: closed({ title: text(200), category: category.default('desk'), on: date }),
    response: workSchema,
    statuses: { 201: 'The entry. The same work again returns the first one' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const {
        id: contract,
        customer,
        from,
        to,
        timeZone,
      } = await findContract(store, scope, c.req.param('id'));
      const work = await readBody();
      if (work.on > dateAt(timeZone, now())) throw invalidField('/on', 'future', msg('outsideWork.future'));
      if (!includes({ from, to }, work.on))
        throw invalidField('/on', 'outside', msg('outsideWork.outsideTerm', { from, to }));
      const entry = { ...work, contract, customer, isRemoved: false, openedAt: now() };
      return respond(await store.outsideWork.create(scope, entry, 'recorded'), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/outside-work/remove',
    permission: 'outside-work.write',
    summary: 'Remove work that was recorded by mistake',
    tag,
    body: closed({ no: text(40) }),
    response: workSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id } = await findContract(store, scope, c.req.param('id'));
      const { no } = await readBody();
      const work = await store.outsideWork.get(scope, no);
      if (work?.contract !== id) throw invalidField('/no', 'unknown', msg('record.notFound', { id: no }));
      await store.outsideWork.update(scope, no, (old) =>
        old.isRemoved ? undefined : { record: { ...old, isRemoved: true }, action: 'removed' },
      );
      return respond(work);
    },
  });
};
