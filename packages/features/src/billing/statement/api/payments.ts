import { vendorOf } from '@perennial/domain/scope/rules';
import { requestKey } from '@perennial/feature-kit/http/request-key';
import { list, model, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { reverse } from '../actions/enter.ts';
import { receivePayment } from '../actions/receive.ts';
import { paymentBody } from '../model.ts';
import { paymentsUnder } from '../queries/payments.ts';
import { sourcesOf } from '../queries/sources.ts';
import type { Payment } from '../records.ts';
import { type Account, enteredShape, factsOn, findAccount, identical, reversal, tag } from './entered.ts';

const response = model('Payment', {
  ...enteredShape,
  paidOn: z.string(),
  total: z.int().optional().describe('The whole payment, if `amount` is only this contract’s part'),
});

const shown = (payment: Payment, account: Account): ViewOf<typeof response> => ({
  ...factsOn(account, payment.paidOn, payment.openedAt),
  ...payment,
});

export const paymentRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/payments',
    permission: 'credit.read',
    summary: 'List a contract’s recorded payments',
    tag,
    response: list(response),
    handle: async (c, { respond }) => {
      const account = await findAccount(store, c.var.scope, c.req.param('id'));
      const items = await paymentsUnder(store, c.var.scope, account.contract, now());
      return respond({ items: items.map((one) => shown(one, account)) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/payments',
    permission: 'credit.write',
    summary: 'Record a payment, which settles this contract and then the oldest debts',
    tag,
    body: paymentBody,
    keyed: true,
    statuses: { 201: 'The payment', 409: identical },
    response,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const account = await findAccount(store, scope, c.req.param('id'));
      const { id: contract, customer } = account.contract;
      const body = { ...(await readBody()), contract };
      const sources = await sourcesOf(store, { ...vendorOf(scope), customer }, now());
      const record = await receivePayment(deps, scope, sources, { ...body, request: requestKey(c, body) });
      return respond(shown(record, account), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/payments/reverse',
    permission: 'credit.write',
    summary: 'Reverse a payment that was recorded by mistake',
    description:
      'It is void on its own date. If that period is confirmed, the next statement has the reversal.',
    tag,
    body: reversal,
    response,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const account = await findAccount(store, scope, c.req.param('id'));
      const body = await readBody();
      const shared = (await paymentsUnder(store, scope, account.contract, now())).find(
        ({ no }) => no === body.no,
      );
      const recordedUnder = shared ? await findAccount(store, scope, shared.contract) : account;
      return respond(
        shown(await reverse(deps, scope, store.payments, recordedUnder.contract, body), recordedUnder),
      );
    },
  });
};
