import { notFound } from '@perennial/domain/errors';
import { reasonIfChanged } from '@perennial/domain/platform/reason/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { requestKey } from '@perennial/feature-kit/http/request-key';
import { msg } from '@perennial/messages/message';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../../contracts/contract/api/index.ts';
import { reverse } from '../actions/enter.ts';
import { allocatePayment, receivePayment } from '../actions/receive.ts';
import { allocation, customerPaymentBody } from '../model.ts';
import { paymentsIn, type SettlingPayment } from '../queries/payments.ts';
import { sourcesOf } from '../queries/sources.ts';
import type { Sources } from '../rules/postings.ts';
import { enteredShape, factsOn, findCustomer, identical, reversal, tag } from './entered.ts';

const shares = z.array(z.object({ contract: z.string(), amount: z.int() }));

const response = model('CustomerPayment', {
  ...enteredShape,
  paidOn: z.string(),
  allocation: shares.describe('The parts that a person has allocated'),
  settles: shares.describe('The contracts that have its money today, including a prepayment'),
});

const shown = (sources: readonly Sources[], payment: SettlingPayment) => {
  const { settles, paidOn, reversedOn } = payment;
  const facts = sources
    .filter(({ contract }) => settles.some((one) => one.contract === contract.id))
    .map((one) => factsOn(one, paidOn, payment.openedAt));
  return {
    ...payment,
    settles: reversedOn ? [] : settles,
    ...(facts.every(({ isEarly }) => isEarly) && { isEarly: true }),
    ...(facts.some(({ isInOpening }) => isInOpening) && { isInOpening: true }),
  };
};

const findPayment = (sources: readonly Sources[], no: string) => {
  const found = paymentsIn(sources).find((one) => one.no === no);
  if (!found) throw notFound(msg('record.notFound', { id: no }));
  return shown(sources, found);
};

export const customerPaymentRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const sourcesFor = async (scope: Scope, id: string): Promise<Sources[]> =>
    sourcesOf(store, { ...vendorOf(scope), customer: await findCustomer(deps, scope, id) }, now());
  const writing = { method: 'post', permission: 'credit.write', tag, response } as const;
  route(app, {
    method: 'get',
    path: '/v1/customers/:id/payments',
    permission: 'credit.read',
    summary: 'List a customer’s payments, with the contracts that they settle',
    tag,
    response: list(response),
    handle: async (c, { respond }) => {
      const sources = await sourcesFor(c.var.scope, c.req.param('id'));
      return respond({ items: paymentsIn(sources).map((one) => shown(sources, one)) });
    },
  });
  route(app, {
    ...writing,
    path: '/v1/customers/:id/payments',
    summary: 'Record a customer’s payment, which settles the oldest debts',
    body: customerPaymentBody,
    keyed: true,
    statuses: { 201: 'The payment', 409: identical },
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const sources = await sourcesFor(scope, id);
      const body = await readBody();
      const { no, repeated } = await receivePayment(deps, scope, sources, {
        ...body,
        request: requestKey(c, body),
      });
      return respond({ ...findPayment(await sourcesFor(scope, id), no), repeated }, 201);
    },
  });
  route(app, {
    ...writing,
    path: '/v1/customers/:id/payments/allocate',
    summary: 'Replace the allocation of a payment',
    description: 'Confirmed statements keep their figures.',
    body: z.strictObject({ no: reversal.shape.no, allocation }),
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const sources = await sourcesFor(scope, id);
      const body = await readBody();
      await allocatePayment(deps, scope, sources, findPayment(sources, body.no), body.allocation);
      return respond(findPayment(await sourcesFor(scope, id), body.no));
    },
  });
  route(app, {
    ...writing,
    path: '/v1/customers/:id/payments/reverse',
    summary: 'Reverse a customer’s payment under every contract that it settles',
    body: reversal.extend({ reason: reasonIfChanged.describe('For the audit trail') }),
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const sources = await sourcesFor(scope, id);
      const body = await readBody();
      const contract = await findContract(store, scope, findPayment(sources, body.no).contract);
      await reverse(deps, scope, store.payments, contract, body);
      return respond(findPayment(await sourcesFor(scope, id), body.no));
    },
  });
};
