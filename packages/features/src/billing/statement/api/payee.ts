import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { setPayee } from '../actions/set-payee.ts';
import { payeeBody } from '../model.ts';
import { payeeOf } from '../queries/payee.ts';
import { tag } from './entered.ts';

const text = z.string().optional();

export const payeeResponse = model('Payee', {
  accountName: text,
  bank: text,
  account: text,
  taxNumber: text,
  changedOn: text.describe('When it last replaced another bank account'),
});

export const payeeRoutes: Routes = (app, { store, now, urls }) => {
  const shared = { path: '/v1/payee', record: 'payee/:tenant', tag, response: payeeResponse } as const;
  route(app, {
    ...shared,
    method: 'get',
    permission: 'account.read',
    summary: 'Get the vendor’s bank account and tax number',
    handle: async (c, { respond }) => respond((await payeeOf(store, c.var.scope)) ?? {}),
  });
  route(app, {
    ...shared,
    method: 'post',
    permission: 'credit.write',
    summary: 'Set the bank account and tax number that statements show',
    description: 'The administrators are notified of a new bank account.',
    body: payeeBody,
    handle: async (c, { readBody, respond }) => {
      await setPayee({ store, now, consoleUrl: urls.console }, c.var.scope, await readBody());
      return respond((await payeeOf(store, c.var.scope)) ?? {});
    },
  });
};
