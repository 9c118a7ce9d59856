import { registerId } from '@perennial/domain/customers/register/id';
import { newCustomerBody } from '@perennial/domain/customers/register/new-customer';
import {
  planContractBody,
  planHead,
  planName,
  servicePlanFile,
} from '@perennial/domain/customers/service-plan/schema';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { readFileBody } from '@perennial/feature-kit/http/read-file';
import { localized } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { localeOf } from '@perennial/service-kit/language';
import { requireAction } from '@perennial/service-kit/may';
import { readReason } from '@perennial/service-kit/reason';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { contractResultSchema, contractSchema } from '../../contracts/contract/api/index.ts';
import { syncMonitors } from '../../prevention/product/actions/sync-monitors.ts';
import { addPlanContract } from './actions/add-contract.ts';
import { addCustomer } from './actions/add-customer.ts';
import { applyPlan, contractsByPlan } from './actions/apply.ts';
import { findPlan, listPlans, planFaults, planFileOf, savePlan } from './actions/plans.ts';
import { enteredSchema, termsRoutes } from './api/terms.ts';

const planSchema = model('ServicePlan', {
  ...planHead.shape,
  file: z.record(z.string(), z.unknown()).describe('To edit and save'),
  contracts: z.array(z.string()).describe('Those made from it, and their renewals, that have not ended'),
});

const amendmentSchema = model('PlanAmendment', {
  ...enteredSchema.shape,
  diff: contractResultSchema.shape.diff,
  own: z.array(z.string()).describe('Clauses that were agreed with this customer, and stay'),
});

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  const shared = { permission: 'contract.write', tag: 'Contracts' } as const;
  termsRoutes(app, deps);
  route(app, {
    method: 'post',
    path: '/v1/customers',
    permission: 'register.write',
    tag: 'Customers',
    summary: 'Add a customer with its first site, owner and contract',
    description:
      'All of them are stored, or none. A contract is created if `from` is given. A name that exists needs an `id`.',
    body: newCustomerBody,
    statuses: { 201: 'What was created' },
    response: model('AddedCustomer', {
      customer: z.string(),
      site: z.string(),
      contract: contractSchema.optional(),
    }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      if (body.from ?? body.ownerName ?? body.ownerEmail) requireAction(scope, 'contract.write');
      const added = await addCustomer(store, scope, body, readReason(c));
      await syncMonitors(store, scope);
      return respond(added, 201);
    },
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/service-plans',
    summary: 'List the service plans',
    response: list(planSchema),
    handle: async (c, { respond }) => {
      const byPlan = await contractsByPlan(deps, c.var.scope);
      const items = (await listPlans(store, c.var.scope)).map((one) => ({
        ...planHead.parse(one),
        file: planFileOf(one),
        contracts: byPlan.get(one.id)?.map(({ id }) => id) ?? [],
      }));
      return respond({ items });
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/service-plans',
    record: 'service-plan/*',
    summary: 'Save a service plan (JSON or YAML)',
    description: 'No contract changes.',
    body: servicePlanFile,
    reason: 'if changed',
    response: planHead,
    handle: async (c, { respond }) => {
      const reason = readReason(c);
      return respond(await savePlan(deps, c.var.scope, await readFileBody(c, { check: planFaults }), reason));
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/service-plans/contracts',
    record: 'contract/*',
    summary: 'Create a contract from its dates, its fee and optionally a service plan',
    body: planContractBody,
    statuses: { 201: 'The contract' },
    response: contractSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      return respond(await addPlanContract(deps, scope, body, readReason(c)), 201);
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/service-plans/apply',
    summary: 'Amend the contracts of a service plan to its current terms',
    body: z.strictObject({
      plan: planName,
      contracts: z.array(registerId).min(1).max(5_000).optional().describe('Default: all'),
      dryRun: z.boolean().optional(),
      reason: reasonText.optional().describe('Required, except for a dry run'),
    }),
    response: list(amendmentSchema),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      if (!body.dryRun) requireReason(body.reason, msg('servicePlan.amends'));
      const items = await applyPlan(deps, scope, await findPlan(store, scope, body.plan), body);
      return respond({
        items: items.map((one) => ({
          ...one,
          errors: one.errors?.map((fault) => localized(fault, localeOf(c))),
        })),
      });
    },
  });
};
