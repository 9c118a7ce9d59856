import { invalidField } from '@perennial/domain/errors';
import { requestKey } from '@perennial/feature-kit/http/request-key';
import { msg } from '@perennial/messages/message';
import { list, model, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { enter, requirePast, reverse } from '../actions/enter.ts';
import { itemBody } from '../model.ts';
import type { AccountItem } from '../records.ts';
import { type Account, enteredShape, factsOn, findAccount, identical, reversal, tag } from './entered.ts';

const response = model('AccountItem', {
  ...enteredShape,
  kind: itemBody.shape.kind,
  date: z.string(),
  dueOn: z.string().optional(),
});

const shown = (item: AccountItem, account: Account): ViewOf<typeof response> => ({
  ...factsOn(account, item.date, item.openedAt),
  ...item,
  ...(item.kind === 'invoice' && { isInOpening: undefined }),
});

export const itemRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/account-items',
    permission: 'credit.read',
    summary: 'List a contract’s one-off charges, discounts and noted invoices',
    tag,
    response: list(response),
    handle: async (c, { respond }) => {
      const account = await findAccount(store, c.var.scope, c.req.param('id'));
      const { items } = await store.accountItems.list(c.var.scope, { contract: account.contract.id });
      return respond({ items: items.map((one) => shown(one, account)) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/account-items',
    permission: 'credit.write',
    summary: 'Record a one-off charge or a discount, or note an invoice',
    tag,
    body: itemBody,
    keyed: true,
    statuses: { 201: 'The item', 409: identical },
    response,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const account = await findAccount(store, scope, c.req.param('id'));
      const { contract } = account;
      const { separate, currency, ...body } = await readBody();
      requirePast('/date', body.date, contract, now());
      if (body.dueOn && (body.kind !== 'charge' || body.dueOn < body.date))
        throw invalidField('/dueOn', 'range', msg('statement.dueOn'));
      if (currency && currency !== factsOn(account, body.date, now()).currency)
        throw invalidField('/date', 'currency', msg('statement.currencyOnDay', { currency }));
      const item = { ...body, contract: contract.id, customer: contract.customer };
      const attempt = { request: requestKey(c, [item, separate]), separate };
      const record = await enter(deps, scope, store.accountItems, { ...item, openedAt: now() }, attempt);
      return respond(shown(record, account), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/account-items/reverse',
    permission: 'credit.write',
    summary: 'Reverse a charge, discount or invoice that was recorded by mistake',
    description:
      'It is void on its own date. If that period is confirmed, the next statement has the reversal.',
    tag,
    body: reversal,
    response,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const account = await findAccount(store, scope, c.req.param('id'));
      return respond(
        shown(await reverse(deps, scope, store.accountItems, account.contract, await readBody()), account),
      );
    },
  });
};
