import { registerId } from '@perennial/domain/customers/register/id';
import { fieldKinds, requestTypeLimits } from '@perennial/domain/desk/request-type/rules';
import { fieldKey, fieldText, requestTypeNumber } from '@perennial/domain/desk/request-type/schema';
import {
  levels,
  requestKinds,
  selectableTypes,
  ticketChannels,
  ticketTypes,
} from '@perennial/domain/desk/ticket/rules';
import { tag } from '@perennial/domain/desk/ticket/schema';
import { ruleLimits, ruleSubjects, ruleTriggers } from '@perennial/domain/desk/ticket-rule/rules';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { z } from 'zod';

const line = (max: number): z.ZodString => text(max).regex(/^\P{Cc}*$/u, rule('automation.oneLine'));
const name = line(60);
const active = z.boolean().default(true);

export const customField = z.strictObject({
  key: fieldKey.optional().describe('Default: derived from the label'),
  label: line(40),
  kind: z.enum(fieldKinds).default('text'),
  required: z.boolean().default(false),
  choices: z.array(line(60)).min(1).max(requestTypeLimits.choices).optional(),
});

export const requestTypeBody = z.strictObject({
  name,
  description: text(200).optional(),
  type: z.enum(selectableTypes),
  requestKind: z.enum(requestKinds).optional(),
  fields: z
    .array(customField)
    .max(requestTypeLimits.fields, rule('automation.tooManyFields', { max: requestTypeLimits.fields }))
    .default([]),
  active,
});

const listOf = <Item extends z.ZodType>(item: Item) =>
  z.array(item).min(1).max(ruleLimits.listEntries).optional();

export const ruleConditions = z.strictObject({
  types: listOf(z.enum(ticketTypes)),
  levels: listOf(z.enum(levels)),
  channels: listOf(z.enum(ticketChannels)),
  customers: listOf(registerId),
  modules: listOf(registerId),
  requestTypes: listOf(requestTypeNumber),
  tags: listOf(tag),
  keywords: listOf(text(60)),
  field: z.strictObject({ key: fieldKey, text: fieldText.min(1) }).optional(),
  unassigned: z.boolean().optional(),
});

export const ruleActions = z.strictObject({
  assignee: registerId.optional(),
  group: registerId.optional(),
  tags: listOf(tag),
  notify: listOf(registerId),
});

export const ruleBody = z.strictObject({
  name,
  on: z.array(z.enum(ruleTriggers)).min(1).max(ruleTriggers.length),
  conditions: ruleConditions.default({}),
  subject: z
    .enum(ruleSubjects)
    .optional()
    .describe('What the conditions read. Default: `event` for a new rule, otherwise unchanged'),
  wholeWords: z
    .boolean()
    .optional()
    .describe('Latin keywords match only whole words. Default: true for a new rule, otherwise unchanged'),
  actions: ruleActions.default({}),
  active,
});

const maxParameters = 20;
const parameter = z.union([
  z.string().max(400),
  z.number(),
  z.boolean(),
  z.array(z.string().max(100)).max(20),
]);

export const viewSearch = z.record(z.string().regex(/^[a-z]{1,30}$/i), parameter);

export const viewBody = z.strictObject({
  name,
  path: z
    .string()
    .max(100)
    .regex(/^\/([a-z-]+\/?)?[a-z-]*$/, rule('automation.viewPath')),
  search: viewSearch
    .refine(
      (search) => Object.keys(search).length <= maxParameters,
      rule('automation.tooManyFilters', { max: maxParameters }),
    )
    .default({}),
  shared: z.boolean().default(false),
});
