import { fieldKinds, type RequestType, requestTypeLimits } from '@perennial/domain/desk/request-type/rules';
import { staleRules } from '@perennial/domain/desk/ticket-rule/match';
import { invalidField } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { addAction } from '@perennial/feature-kit/record/actions';
import { tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { checkRoom, replacement } from '../actions/save.ts';
import { customField, requestTypeBody } from '../model.ts';
import { requestType } from '../records.ts';

const schema = model('RequestType', {
  no: z.string(),
  ...requestTypeBody.shape,
  fields: z.array(
    z.object({ ...customField.shape, key: z.string(), kind: z.enum(fieldKinds), required: z.boolean() }),
  ),
  active: z.boolean(),
});

const replacedSchema = schema.extend({
  warnings: z
    .array(z.object({ rule: z.string(), name: z.string(), field: z.string(), value: z.string() }))
    .optional()
    .describe('Enabled rules that test a choice or field which is no longer offered'),
});

const fieldKeyOf = (label: string): string =>
  label
    .toLowerCase()
    .match(/\p{L}[\p{L}\p{N}]*|(?<=\p{L}.*)\p{N}+/gu)
    ?.join('-') ?? 'field';

const validate = async (
  store: Store,
  scope: Scope,
  body: z.output<typeof requestTypeBody>,
  no?: string,
): Promise<Omit<RequestType, 'no'>> => {
  if (body.requestKind && body.type !== 'request')
    throw invalidField('/requestKind', 'invalid', msg('automation.kindNeedsRequest'));
  const fields = body.fields.map((field) => ({
    ...field,
    key: field.key ?? fieldKeyOf(field.label),
    choices: field.choices && [...new Set(field.choices)],
  }));
  for (const [i, { key, label, kind, choices }] of fields.entries()) {
    if (fields.slice(0, i).some((other) => other.key === key || other.label === label))
      throw invalidField(`/fields/${i}/label`, 'duplicate', msg('automation.duplicateField', { label }));
    if ((kind === 'choice') !== (choices !== undefined))
      throw invalidField(`/fields/${i}/choices`, 'invalid', msg('automation.choices', { label }));
  }
  await checkRoom(store.requestTypes, scope, { ...body, no }, requestTypeLimits.types);
  return { ...body, fields };
};

export const requestTypeRoutes: Routes = (app, { store, now }) => {
  const records = store.requestTypes;
  const tag = tagOf(requestType);
  route(app, {
    method: 'get',
    path: '/v1/request-types',
    permission: 'ticket.read',
    summary: 'List request types, oldest first',
    description: 'Customers see the enabled ones.',
    tag,
    response: list(schema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond(
        await records.list(vendorOf(scope), scope.customer === undefined ? {} : { active: true }),
      );
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/request-types',
    permission: 'automation.write',
    summary: 'Add a request type',
    tag,
    body: requestTypeBody,
    response: schema,
    statuses: { 201: 'The request type' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const definition = await validate(store, scope, await readBody());
      return respond(await records.create(scope, { ...definition, openedAt: now() }), 201);
    },
  });
  const withWarnings = async (
    record: RequestType,
    scope: Scope,
  ): Promise<z.output<typeof replacedSchema>> => {
    const [rules, types] = await Promise.all([
      store.ticketRules.list(scope, { active: true }),
      records.list(scope, { active: true }),
    ]);
    const warnings = staleRules(rules.items, types.items);
    return warnings.length > 0 ? { ...record, warnings } : record;
  };
  addAction(
    app,
    { type: requestType, records, view: { schema: replacedSchema, of: withWarnings } },
    {
      name: 'replace',
      summary: 'Replace a request type. Existing tickets keep their values',
      body: requestTypeBody.extend({ reason: reasonText }),
      apply: async (old, { reason, ...body }, scope) =>
        replacement(old, await validate(store, scope, body, old.no), reason),
    },
  );
};
