import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Edit } from '@perennial/domain/record/lifecycle';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { addReadRoutes, findRecord, tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { toResponse } from '@perennial/service-kit/to-response';
import { notify } from '@perennial/store/delivery/notify';
import { staffOrLeads } from '@perennial/store/delivery/recipients';
import { z } from 'zod';
import type { Routes } from '../api-deps.ts';
import { meteringOf, withinContracts } from '../entitlement/api/index.ts';
import { nameOf } from '../people/actions/name-of.ts';
import { drawOf, followCustomization } from './actions/follow.ts';
import { interfaceChangeRoute } from './api/protocol-change.ts';
import { customizationMessages } from './messages.ts';
import { customizationBody, deliveryBody, estimateBody, withdrawalBody } from './model.ts';
import { customization } from './records.ts';
import { type Customization, type CustomizationStep, customizationStates, mayTake } from './rules.ts';

const submitted = {
  hours: z.number(),
  note: z.string(),
  by: z.object({ id: z.string(), name: z.string() }),
  at: instant,
  approval: z.string().optional().describe('What the customer’s owner signs'),
};

const schema = model('Customization', {
  no: z.string(),
  customer: z.string(),
  site: z.string(),
  title: z.string(),
  description: z.string(),
  state: z.enum(customizationStates),
  ticket: z.string().optional(),
  estimate: z.object({ ...submitted, product: z.string(), dueOn: z.string() }).optional(),
  delivery: z.object({ ...submitted, worksWith: z.string().optional() }).optional(),
  remark: z.string().optional().describe('Why it was last rejected, or withdrawn'),
  openedAt: instant,
  acceptedAt: instant.optional(),
});

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const { customizations, draws } = store;
  const shared = {
    method: 'post',
    permission: 'customization.write',
    tag: tagOf(customization),
    response: schema,
  } as const;
  const byOf = async (scope: Scope) => ({
    id: scope.actor.id,
    name: await nameOf(store, scope, scope.actor.id),
  });
  const take = async (
    scope: Scope,
    no: string,
    step: CustomizationStep,
    edit: (old: Customization) => Edit<Customization>,
  ) => {
    let before: Customization | undefined;
    const stepping = customizations.update(
      scope,
      no,
      (old) => {
        before = old;
        if (mayTake(step, old.state)) return edit(old);
        throw new DomainError('record.illegalTransition', msg(`customization.cannot.${step}`, { no }));
      },
      async (session, record) => {
        if (step !== 'deliver' && before?.estimate) await draws.settle(session, drawOf(before), false);
        if (step === 'estimate') await draws.reserve(session, scope, drawOf(record));
      },
    );
    await withinContracts(deps, scope, now(), stepping);
    // Its job would do this too, but the response should name the approval.
    await followCustomization(deps, { tenant: scope.tenant, id: no });
    return toResponse(schema, await findRecord(customizations, scope, no));
  };

  interfaceChangeRoute(app, deps);
  addReadRoutes(app, customization, customizations, { schema, of: (record) => record });
  route(app, {
    ...shared,
    path: '/v1/customizations',
    permission: 'customization.request',
    summary: 'Request a customization',
    description: 'If an open one has the same site, title and description, it is returned instead.',
    body: customizationBody,
    statuses: { 201: 'The customization' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const site = await store.registers.get(scope, 'sites', body.site);
      if (!site) throw invalidField('/site', 'unknown', msg('site.notFound', { site: body.site }));
      const { customer, accountManager = '' } = site;
      await meteringOf(deps, scope, { ticket: body.ticket, kind: 'customization', customers: [customer] });
      const record = await customizations.create(scope, {
        ...body,
        customer,
        state: 'requested',
        openedAt: now(),
        openedBy: scope.actor.id,
      });
      const { tenant, no, title, description } = record;
      const { customer: _, ...vendor } = scope;
      await store.deliveries.queue(
        notify({
          id: `customization/${tenant}/${no}`,
          tenant,
          customer,
          event: 'reminder',
          about: no,
          now: now(),
          to: await staffOrLeads(store, { ...vendor, actor: systemActor }, [accountManager]),
          text: ({ locale }) => ({
            subject: customizationMessages(locale)('requested', { no, title, site: site.name }),
            text: description,
          }),
        }),
      );
      return respond(record, 201);
    },
  });
  route(app, {
    ...shared,
    path: '/v1/customizations/:no/estimate',
    summary: 'Estimate a customization, and ask the customer to approve it',
    description: 'Reserves the hours. A new estimate replaces an approved one.',
    body: estimateBody,
    handle: async (c, { readBody }) => {
      const { scope } = c.var;
      const { no, site, customer } = await findRecord(customizations, scope, c.req.param('no'));
      const [body, by] = [await readBody(), await byOf(scope)];
      const installed = (await store.registers.get(scope, 'sites', site))?.installed ?? [];
      if (installed.length > 0 && !installed.some(({ product }) => product === body.product))
        throw invalidField(
          '/product',
          'unknown',
          msg('customization.product', { site, products: installed.map(({ product }) => product) }),
        );
      if (!(await store.contracts.inForce(scope, customer, now())))
        throw invalidField('', 'noContract', msg('contract.noneInForce', { customer }));
      const answer = await take(scope, no, 'estimate', (old) => {
        const estimate = { ...body, by, at: now(), draw: `${no}.${old.rev}` };
        const record: Customization = { ...old, state: 'estimated', estimate, remark: undefined };
        return {
          record,
          action: 'estimated',
          changes: [{ path: '/estimate/hours', old: old.estimate?.hours ?? null, new: body.hours }],
        };
      });
      return c.json(answer);
    },
  });
  route(app, {
    ...shared,
    path: '/v1/customizations/:no/deliver',
    summary: 'Deliver a customization, and ask the customer to accept it',
    body: deliveryBody,
    handle: async (c, { readBody }) => {
      const { scope } = c.var;
      const { no } = await findRecord(customizations, scope, c.req.param('no'));
      const [body, by] = [await readBody(), await byOf(scope)];
      const answer = await take(scope, no, 'deliver', (old) => {
        const max = old.estimate?.hours ?? 0;
        const { hours = max } = body;
        if (hours > max) throw invalidField('/hours', 'tooLarge', msg('customization.hours', { max }));
        const delivery = { ...body, hours, by, at: now() };
        return { record: { ...old, state: 'delivered', delivery, remark: undefined }, action: 'delivered' };
      });
      return c.json(answer);
    },
  });
  route(app, {
    ...shared,
    path: '/v1/customizations/:no/withdraw',
    summary: 'Withdraw a customization, and release its hours',
    body: withdrawalBody,
    reason: 'always',
    handle: async (c, { readBody }) => {
      const { scope } = c.var;
      const { no } = await findRecord(customizations, scope, c.req.param('no'));
      const { reason } = await readBody();
      const answer = await take(scope, no, 'withdraw', (old) => ({
        record: { ...old, state: 'withdrawn', remark: reason },
        action: 'withdrawn',
        reason,
      }));
      return c.json(answer);
    },
  });
};
