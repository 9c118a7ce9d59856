import { randomUUID } from 'node:crypto';
import { prevailing } from '@perennial/domain/contracts/contract/sites';
import { invalidField, notFound } from '@perennial/domain/errors';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { addReadRoutes, findRecord, tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { readReason } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import { meteringOf, withinContracts } from '../../contracts/entitlement/api/index.ts';
import { actOnFinding, measureTuning } from './actions/actions.ts';
import { openHealthCheck } from './actions/open.ts';
import { checkSchema, planSchema, summarySchema } from './api/responses.ts';
import { actionBody, measureBody, planBody, runBody } from './model.ts';
import { healthCheck, healthCheckPlan } from './records.ts';
import { nextDue } from './rules/due.ts';
import { countOutcomes, type HealthCheck, type HealthCheckPlan } from './rules.ts';

const of = (check: HealthCheck) => ({ ...check, counts: countOutcomes(check.results) });

const timetableOf = ({
  enabled,
  every,
  day,
  hour,
  timeZone,
}: Omit<HealthCheckPlan, 'tenant' | 'rev'>): string => [enabled, every, day, hour, timeZone].join();

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const { healthChecks, healthCheckPlans } = store;
  const planOf = (plan: HealthCheckPlan) => ({
    ...plan,
    nextDueAt: plan.enabled ? nextDue(plan, now()) : undefined,
  });
  const contractOf = async (scope: Scope, id: string) => {
    const contract = await store.contracts.get(scope, id);
    if (!contract) throw notFound(msg('contract.notFound', { contract: id }));
    return contract;
  };
  const shared = {
    method: 'post',
    permission: 'health-check.write',
    tag: tagOf(healthCheck),
    response: checkSchema,
  } as const;

  addReadRoutes(app, healthCheck, healthChecks, { schema: summarySchema, of }, { schema: checkSchema, of });
  addReadRoutes(app, healthCheckPlan, healthCheckPlans, { schema: planSchema, of: planOf });
  route(app, {
    method: 'put',
    path: '/v1/health-check-plans/:id',
    record: 'health-check-plan/:id',
    permission: 'health-check.write',
    summary: 'Set when a contract’s sites are checked, and with which checklist',
    description: '`id` is the contract. Its Schedule follows within a minute.',
    tag: tagOf(healthCheckPlan),
    body: planBody,
    reason: 'if changed',
    response: planSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id, customer, timeZone } = await contractOf(scope, c.req.param('id'));
      const settings = await readBody();
      const draft = { ...settings, id, customer, timeZone, since: now(), missed: [], openedAt: now() };
      const known = await healthCheckPlans.create(scope, draft);
      const plan = await healthCheckPlans.update(scope, id, (old) => {
        const since = timetableOf(old) === timetableOf(draft) ? old.since : now();
        const record = { ...old, ...settings, timeZone, since };
        if (canonicalText(record) === canonicalText(old)) return undefined;
        const why = msg('reason.recordExists', { register: 'health-check-plans', id });
        return { record, action: 'changed', reason: requireReason(readReason(c), why) };
      });
      return respond(planOf(plan ?? known));
    },
  });
  route(app, {
    ...shared,
    path: '/v1/health-checks',
    summary: 'Run a health check now',
    description: 'With the checklist of the contract’s plan, or the default one.',
    body: runBody,
    keyed: true,
    statuses: { 201: 'The health check, still running', 409: 'The contract has no unit left' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const { id, customer } = await contractOf(scope, body.contract);
      const contract = prevailing(await store.contracts.allInForce(scope, customer, now()), id);
      if (!contract)
        throw invalidField('/contract', 'noContract', msg('healthCheck.notInForce', { contract: id }));
      const metering = await meteringOf(deps, scope, {
        ticket: body.ticket,
        kind: 'inspection',
        customers: [customer],
      });
      const key = `request/${bodyHash([scope.actor.id, idempotencyKey(c) ?? randomUUID(), body])}`;
      const opening = openHealthCheck(deps, scope, contract, {
        ...metering,
        key,
        sites: body.sites,
        reviewer: body.reviewer,
      });
      return respond(of(await withinContracts(deps, scope, now(), opening)), 201);
    },
  });
  route(app, {
    ...shared,
    path: '/v1/health-checks/:no/actions',
    summary: 'Turn a finding into a ticket, an improvement action or a tuning action',
    body: actionBody,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const check = await findRecord(healthChecks, scope, c.req.param('no'));
      return respond(of(await actOnFinding(deps, scope, check, await readBody())));
    },
  });
  route(app, {
    ...shared,
    path: '/v1/health-checks/:no/measure',
    summary: 'Record the response time after a tuning action',
    body: measureBody,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const check = await findRecord(healthChecks, scope, c.req.param('no'));
      return respond(of(await measureTuning(deps, scope, check, await readBody())));
    },
  });
};
