import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { recordLoss, undoLoss } from '../actions/loss.ts';
import { lossBody } from '../model.ts';
import { lossOf } from '../queries/loss.ts';

const shared = {
  tag: 'Renewals',
  response: model('CustomerLoss', {
    isLost: z.boolean(),
    recordedAt: instant.optional(),
    note: z.string().optional(),
  }),
};

export const lossRoutes: Routes = (app, deps) => {
  const { store } = deps;
  const findCustomer = async (scope: Scope, id: string): Promise<string> => {
    if (!(await store.registers.get(scope, 'customers', id))) throw notFound(msg('record.notFound', { id }));
    return id;
  };
  const viewOf = async (scope: Scope, customer: string) => {
    const loss = await lossOf(store, scope, customer);
    return { isLost: loss !== undefined, recordedAt: loss?.openedAt, note: loss?.note };
  };
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/customers/:id/loss',
    permission: 'customer.read',
    summary: 'Get whether a customer is lost',
    handle: async (c, { respond }) =>
      respond(await viewOf(c.var.scope, await findCustomer(c.var.scope, c.req.param('id')))),
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/customers/:id/loss',
    permission: 'contract.write',
    summary: 'Record that a customer will not renew',
    description: 'Ends the renewal reminders and open offers. Contracts run to their ends, and debts stay.',
    body: lossBody,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const customer = await findCustomer(scope, c.req.param('id'));
      await recordLoss(deps, scope, customer, (await readBody()).note);
      return respond(await viewOf(scope, customer));
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/customers/:id/loss/remove',
    permission: 'contract.write',
    summary: 'Undo the loss of a customer',
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const customer = await findCustomer(scope, c.req.param('id'));
      await undoLoss(store, scope, customer);
      return respond(await viewOf(scope, customer));
    },
  });
};
