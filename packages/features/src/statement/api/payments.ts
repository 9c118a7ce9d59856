import { currencyOf } from '@perennial/domain/contract/currency';
import type { Contract } from '@perennial/domain/contract/rules';
import { invalidField, notFound } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/reason/schema';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { toResponse } from '@perennial/service-kit/to-response';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { findContract } from '../../contract/api/index.ts';
import { paymentBody } from '../model.ts';
import type { Payment } from '../records.ts';

const tag = 'Statements of account';
const reversal = z.strictObject({ no: z.string().max(40), reason: reasonText });

const response = model('Payment', {
  no: z.string(),
  amount: z.int(),
  currency: z.string(),
  paidOn: z.string(),
  reference: z.string(),
  reversedOn: z.string().optional(),
});

const shown = (payment: Payment, contract: Contract) =>
  toResponse(response, { ...payment, currency: currencyOf(contract) });

export const paymentRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/payments',
    permission: 'credit.read',
    summary: 'List a contract’s recorded payments',
    tag,
    response: list(response),
    handle: async (c) => {
      const contract = await findContract(store, c.var.scope, c.req.param('id'));
      const { items } = await store.payments.list(c.var.scope, { contract: contract.id });
      return c.json({ items: items.map((one) => shown(one, contract)) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/payments',
    permission: 'credit.write',
    summary: 'Record a payment',
    description: 'The same amount, date and reference again return the first payment.',
    tag,
    body: paymentBody,
    statuses: { 201: 'The payment' },
    response,
    handle: async (c, { readBody }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      const { id, customer, timeZone } = contract;
      const body = await readBody();
      if (body.paidOn > dateAt(timeZone, now()))
        throw invalidField('/paidOn', 'range', msg('statement.future'));
      return c.json(
        shown(
          await store.payments.create(
            scope,
            { ...body, contract: id, customer, openedAt: now() },
            'recorded',
          ),
          contract,
        ),
        201,
      );
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/payments/reverse',
    permission: 'credit.write',
    summary: 'Reverse a payment that was recorded by mistake',
    description: 'The payment stays on its statement, and the reversal is an entry of today.',
    tag,
    body: reversal,
    response,
    handle: async (c, { readBody }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      const { no, reason } = await readBody();
      const reversedOn = dateAt(contract.timeZone, now());
      const found = await store.payments.update(scope, no, (old) =>
        old.reversedOn || old.contract !== contract.id
          ? undefined
          : { record: { ...old, reversedOn }, action: 'reversed', reason },
      );
      if (found?.contract !== contract.id) throw notFound(msg('record.notFound', { id: no }));
      return c.json(shown(found, contract));
    },
  });
};
