import { entrySchema } from '@perennial/domain/billing/ledger/schema';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../../contracts/contract/api/index.ts';
import { postLedger } from '../actions/post.ts';
import { accountSchema, receivablesSchema } from '../model.ts';
import { accountFrom, accountOf, receivablesOf } from '../queries/balances.ts';
import { ledgerOf } from '../queries/ledger.ts';
import { findCustomer, tag } from './entered.ts';

const account = model('CustomerAccount', accountSchema.shape);
const entry = model('LedgerEntry', { ...entrySchema.shape, knownAt: instant });

export const accountRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/customers/:id/account',
    permission: 'account.read',
    summary: 'Get what a customer owes, by currency and contract',
    tag,
    response: account,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond(
        await accountOf(store, scope, await findCustomer({ store, now }, scope, c.req.param('id')), now()),
      );
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/customers/:id/ledger',
    permission: 'account.read',
    summary: 'List every entry of a customer’s ledger, in the order of posting',
    tag,
    response: list(entry),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const customer = await findCustomer({ store, now }, scope, c.req.param('id'));
      return respond({ items: (await ledgerOf(store, scope, customer, now())).entries });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/confirm-debt',
    permission: 'credit.write',
    summary: 'Confirm that an ended contract’s balance is owed',
    description: 'From then on it is part of the customer’s balance.',
    tag,
    statuses: { 200: 'The customer’s account', 409: 'The contract has not ended' },
    response: account,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id, customer } = await findContract(store, scope, c.req.param('id'));
      const { contracts } = await accountOf(store, scope, customer, now());
      const debts = contracts.filter(({ contract, hasEnded }) => contract === id && hasEnded);
      if (debts.length === 0) throw new DomainError('record.illegalTransition', msg('statement.running'));
      const balances = Object.fromEntries(debts.map(({ currency, balance }) => [currency, balance]));
      await store.confirmedDebts.create(scope, { id, customer, balances, openedAt: now() }, 'recorded');
      return respond(accountFrom(await postLedger(store, scope, customer, now())));
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/receivables',
    permission: 'receivable.read',
    summary: 'List what all customers owe, by age',
    tag,
    response: model('Receivables', receivablesSchema.shape),
    handle: async (c, { respond }) => respond(await receivablesOf(store, c.var.scope, now())),
  });
};
