import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { deliverableKinds } from '@perennial/domain/contracts/opening/rules';
import { openingInput } from '@perennial/domain/contracts/opening/schema';
import { may } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { findContract } from '../contract/api/index.ts';

const response = model('OpeningPosition', {
  contract: z.string(),
  recordsFrom: z.string().describe('The effective day'),
  enteredRecordsFrom: z.string().optional(),
  isEntered: z.boolean().describe('If so, a change needs a reason'),
  currency: z.string(),
  paid: z.number().optional(),
  balance: z.number().optional(),
  discount: z.number().optional(),
  invoiced: z.number().optional(),
  moneyOn: z.string().optional(),
  used: z.array(
    z.object({
      service: z.enum(serviceKeys),
      unit: z.enum(['unlimited', 'count', 'days', 'hours']),
      amount: z.number(),
      on: z.string(),
    }),
  ),
  delivered: z.array(
    z.object({ kind: z.enum(deliverableKinds), on: z.string(), site: z.string().optional() }),
  ),
});

export const routes: Routes = (app, { store }) => {
  const viewOf = async (scope: Scope, contract: Contract): Promise<z.output<typeof response>> => {
    const opening = await store.openings.get(scope, contract.id);
    const {
      recordsFrom,
      paid,
      balance,
      discount,
      invoiced,
      moneyOn,
      used = [],
      delivered = [],
    } = opening ?? {};
    return {
      contract: contract.id,
      recordsFrom: await store.openings.recordsFrom(scope, contract),
      enteredRecordsFrom: recordsFrom,
      isEntered: opening !== undefined,
      currency: currencyOf(contract),
      ...(may(scope, 'account.read') && { paid, balance, discount, invoiced, moneyOn }),
      used,
      delivered,
    };
  };
  const shared = {
    path: '/v1/contracts/:id/opening',
    record: 'opening/:id',
    tag: 'Contracts',
    response,
  } as const;
  route(app, {
    ...shared,
    method: 'get',
    permission: 'contract.read',
    summary: 'Get a contract’s opening position, and the day on which its records begin',
    handle: async (c, { respond }) =>
      respond(await viewOf(c.var.scope, await findContract(store, c.var.scope, c.req.param('id')))),
  });
  route(app, {
    ...shared,
    method: 'put',
    permission: 'contract.write',
    summary: 'Enter or correct a contract’s opening position',
    description: 'An absent field keeps its value, and null removes it. A list replaces the stored one.',
    body: openingInput,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      await store.openings.put(scope, contract.id, { ...(await readBody()), needsReason: true });
      return respond(await viewOf(scope, contract));
    },
  });
};
