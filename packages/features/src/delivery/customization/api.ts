import { invalidField } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { addAction } from '@perennial/feature-kit/record/actions';
import { addReadRoutes, findRecord, tagOf, type View } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { meteringOf, withinContracts } from '../../contracts/entitlement/api/index.ts';
import { followCustomization } from './actions/follow.ts';
import { agreeStep, deliverStep, estimateStep, withdrawStep } from './actions/steps.ts';
import { interfaceChangeRoute } from './api/protocol-change.ts';
import { withdrawSuperseded } from './api/withdraw-superseded.ts';
import { customizationMessages } from './messages.ts';
import { customizationBody } from './model.ts';
import { customization } from './records.ts';
import { agreementChannels, type Customization, customizationStates } from './rules.ts';

const person = z.object({ id: z.string(), name: z.string() });

const submitted = {
  hours: z.number().optional().describe('Priced work may have none'),
  note: z.string(),
  by: person,
  at: instant,
  approval: z.string().optional().describe('What the customer’s owner confirms'),
  agreed: z
    .object({ via: z.enum(agreementChannels), name: z.string().optional(), by: person, at: instant })
    .optional()
    .describe('The vendor’s record that the customer agreed, in place of an approval'),
};

const schema = model('Customization', {
  no: z.string(),
  customer: z.string(),
  site: z.string(),
  title: z.string(),
  description: z.string(),
  state: z.enum(customizationStates),
  ticket: z.string().optional(),
  estimate: z
    .object({
      ...submitted,
      product: z.string().optional(),
      dueOn: z.string(),
      price: z.int().optional().describe('In minor units, as the vendor entered it'),
      currency: z.string().optional(),
      taxMilliPct: z.int().optional(),
    })
    .optional(),
  delivery: z.object({ ...submitted, worksWith: z.string().optional() }).optional(),
  remark: z.string().optional().describe('Why it was last rejected, or withdrawn'),
  openedAt: instant,
  acceptedAt: instant.optional(),
});

/** The approvals state the price too. */
const visible = (record: Customization, { isFeeHidden }: Scope): Customization => {
  const { estimate, delivery } = record;
  if (!isFeeHidden || estimate?.price === undefined) return record;
  const { price, currency, taxMilliPct, approval, ...rest } = estimate;
  return { ...record, estimate: rest, delivery: delivery && { ...delivery, approval: undefined } };
};

export const routes: Routes = (app, deps) => {
  const { store, now, urls } = deps;
  const { customizations } = store;
  const view: View<Customization> = { schema, of: visible };
  const around = async (scope: Scope, run: () => Promise<Customization>): Promise<Customization> => {
    const record = await withinContracts(deps, scope, now(), run());
    const { tenant, no } = record;
    await withdrawSuperseded(deps, scope, record);
    // Its job would do this too, but the response should name the approval.
    await followCustomization(deps, { tenant, id: no });
    return findRecord(customizations, scope, no);
  };
  const target = { type: customization, records: customizations, view, around };

  interfaceChangeRoute(app, deps);
  addReadRoutes(app, customization, customizations, view);
  route(app, {
    method: 'post',
    path: '/v1/customizations',
    permission: 'customization.request',
    summary: 'Request a customization',
    description: 'If an open one has the same site, title and description, it is returned instead.',
    tag: tagOf(customization),
    body: customizationBody,
    response: schema,
    statuses: { 201: 'The customization' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const site = await store.registers.get(scope, 'sites', body.site);
      if (!site) throw invalidField('/site', 'unknown', msg('site.notFound', { site: body.site }));
      const { customer, accountManager = '' } = site;
      const { serviceRequest } = await meteringOf(deps, scope, {
        ticket: body.ticket,
        kind: 'customization',
        customers: [customer],
      });
      const record = await customizations.create(scope, {
        ...body,
        ticket: serviceRequest?.no,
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
            text: `${description}\n\n${urls.console}${customization.page?.link(record)}`,
          }),
        }),
      );
      return respond(visible(record, scope), 201);
    },
  });
  addAction(app, target, estimateStep(deps));
  addAction(app, target, deliverStep(deps));
  addAction(app, target, agreeStep(deps));
  addAction(app, target, withdrawStep(deps));
};
