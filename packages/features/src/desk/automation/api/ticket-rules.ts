import { meetsConditions } from '@perennial/domain/desk/ticket-rule/match';
import { newRuleMatching, ruleLimits, type TicketRule } from '@perennial/domain/desk/ticket-rule/rules';
import { invalidField } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { addAction } from '@perennial/feature-kit/record/actions';
import { addReadRoutes, tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { canWorkTickets } from '@perennial/store/customers/register/ticket-staff';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { checkRoom, replacement } from '../actions/save.ts';
import { ruleActions, ruleBody, ruleConditions } from '../model.ts';
import { ticketRule } from '../records.ts';

const schema = model('TicketRule', {
  no: z.string(),
  ...ruleBody.required({ subject: true, wholeWords: true }).shape,
  conditions: ruleConditions,
  actions: ruleActions,
  active: z.boolean(),
});

const previewSchema = model('TicketRulePreview', {
  examined: z.number().describe('How many of the newest tickets were examined'),
  items: z.array(z.object({ no: z.string(), title: z.string() })),
});

const validate = async (
  store: Store,
  scope: Scope,
  rule: Omit<TicketRule, 'no'>,
  no?: string,
): Promise<void> => {
  const { conditions, actions } = rule;
  if (Object.keys(actions).length === 0)
    throw invalidField('/actions', 'required', msg('automation.noAction'));
  // A rule can always be disabled, even if it names somebody who has left.
  if (!rule.active) return;
  const { registers, requestTypes } = store;
  const isStaff = async (id: string): Promise<boolean> => (await registers.ticketStaff(scope, [id])).has(id);
  const isField = async (key: string): Promise<boolean> =>
    (await requestTypes.list(scope)).items.some(({ fields }) => fields.some((field) => field.key === key));
  const references: [
    path: string,
    ids: string | string[] | undefined,
    find: (id: string) => Promise<unknown>,
  ][] = [
    ['/conditions/customers', conditions.customers, (id) => registers.get(scope, 'customers', id)],
    ['/conditions/modules', conditions.modules, (id) => registers.get(scope, 'modules', id)],
    ['/conditions/requestTypes', conditions.requestTypes, (id) => requestTypes.get(scope, id)],
    ['/conditions/field/key', conditions.field?.key, isField],
    ['/actions/group', actions.group, (id) => registers.get(scope, 'groups', id)],
    ['/actions/assignee', actions.assignee, (id) => canWorkTickets(registers, scope, id)],
    ['/actions/notify', actions.notify, isStaff],
  ];
  for (const [path, ids = [], find] of references)
    for (const id of [ids].flat())
      if (!(await find(id))) throw invalidField(path, 'unknown', msg('automation.unknownReference', { id }));
  await checkRoom(store.ticketRules, scope, { ...rule, no }, ruleLimits.rules);
};

export const ruleRoutes: Routes = (app, { store, now }) => {
  const records = store.ticketRules;
  const view = { schema, of: (record: TicketRule) => record };
  const shared = { method: 'post', permission: 'automation.write', tag: tagOf(ticketRule) } as const;
  addReadRoutes(app, ticketRule, records, view);
  route(app, {
    ...shared,
    path: '/v1/ticket-rules',
    summary: 'Add a ticket rule',
    body: ruleBody,
    response: schema,
    statuses: { 201: 'The rule' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const rule = { ...newRuleMatching, ...(await readBody()) };
      await validate(store, scope, rule);
      return respond(await records.create(scope, { ...rule, openedAt: now() }), 201);
    },
  });
  addAction(
    app,
    { type: ticketRule, records, view },
    {
      name: 'replace',
      summary: 'Replace a ticket rule',
      body: ruleBody.extend({ reason: reasonText }),
      apply: async (old, { reason, ...given }, scope) => {
        const rule = { subject: old.subject, wholeWords: old.wholeWords, ...given };
        await validate(store, scope, rule, old.no);
        return replacement(old, rule, reason);
      },
    },
  );
  route(app, {
    ...shared,
    path: '/v1/ticket-rules/preview',
    summary: `List those of the newest ${ruleLimits.previewTickets} tickets that meet a rule’s conditions`,
    description:
      'Tickets are compared as they are now. A rule that reads events is tried on their past events in `on`. Nothing is changed.',
    body: ruleBody.partial({ name: true, on: true }),
    response: previewSchema,
    handle: async (c, { readBody, respond }) => {
      const rule = { ...newRuleMatching, ...(await readBody()) };
      const { items } = await store.tickets.list(c.var.scope, { limit: ruleLimits.previewTickets });
      const events =
        rule.on && rule.subject === 'event'
          ? await store.tickets.eventsOf(
              c.var.scope,
              items.map(({ no }) => no),
              rule.on,
            )
          : undefined;
      return respond({
        examined: items.length,
        items: items.filter((ticket) =>
          events
            ? events.get(ticket.no)?.some((event) => meetsConditions(ticket, rule, event))
            : meetsConditions(ticket, rule),
        ),
      });
    },
  });
};
