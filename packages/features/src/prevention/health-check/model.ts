import { serviceRequestNo } from '@perennial/domain/contracts/entitlement/schema';
import { registerId } from '@perennial/domain/customers/register/id';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { date } from '@perennial/domain/platform/record/schema';
import { probeSchema } from '@perennial/domain/prevention/probe/schema';
import { z } from 'zod';
import { resourceKinds } from '../capacity/rules.ts';
import { defaultChecklist, defaultPlan } from './rules/checklist.ts';
import { actionKinds, intervals, itemKinds, type PlanSettings, reviewerRoles } from './rules.ts';

const itemId = z.string().regex(/^[a-z][a-z0-9-]{0,39}$/, rule('input.shortName'));

export const itemShape = {
  id: itemId,
  kind: z.enum(itemKinds),
  name: closed({ zh: text(100), en: text(100) }).optional(),
  probe: probeSchema.optional(),
  resource: z.enum(resourceKinds).optional(),
  min: z.number().optional(),
  max: z.number().optional(),
  unit: text(12).optional(),
};

const item = closed(itemShape)
  .refine(
    ({ kind, probe }) =>
      kind === 'probe'
        ? probe
        : kind === 'table-growth'
          ? probe?.how === 'sql'
          : kind === 'certificate'
            ? (probe?.how ?? kind) === kind
            : !probe,
    {
      path: ['probe'],
      ...rule('healthCheck.probe'),
    },
  )
  .refine(({ kind, resource }) => (kind === 'capacity') === (resource !== undefined), {
    path: ['resource'],
    ...rule('healthCheck.resource'),
  })
  .refine(
    ({ kind, probe, min, max }) =>
      (min ?? -Infinity) <= (max ?? Infinity) &&
      (kind !== 'probe' ||
        !['sql', 'promql', 'disk'].includes(probe?.how ?? '') ||
        (min ?? max) !== undefined),
    { path: ['max'], ...rule('healthCheck.bounds') },
  );

export const planBody = closed({
  enabled: z.boolean().default(defaultPlan.enabled),
  every: z.enum(intervals).default(defaultPlan.every),
  day: z.int().min(1).max(28).default(defaultPlan.day).describe('Of the week (1 is Monday) or of the month'),
  hour: z.int().min(0).max(23).default(defaultPlan.hour).describe('In the contract’s time zone'),
  graceDays: z.int().min(1).max(30).default(defaultPlan.graceDays),
  checklist: z
    .array(item)
    .min(1)
    .max(50)
    .refine(
      (items) => new Set(items.map(({ id }) => id)).size === items.length,
      rule('healthCheck.duplicate'),
    )
    .optional()
    .describe('Default: the built-in checklist'),
})
  .refine(({ every, day }) => every !== 'week' || day <= 7, { path: ['day'], ...rule('healthCheck.weekday') })
  .transform(({ checklist = defaultChecklist, ...plan }): PlanSettings => ({ ...plan, checklist }));

export const runBody = closed({
  contract: registerId,
  sites: z.array(registerId).min(1).max(200).optional().describe('Default: all of the customer’s'),
  ticket: serviceRequestNo,
  reviewer: z.enum(reviewerRoles).optional().describe('The role that signs the report. Default: engineer'),
});

const responseMs = z
  .number()
  .positive()
  .max(86_400_000)
  .optional()
  .describe('Default: what the site’s monitors measured');

export const actionBody = closed({
  site: registerId,
  item: itemId,
  kind: z.enum(actionKinds),
  what: text(150).optional().describe('Default: the name of the item'),
  owner: registerId.optional().describe('Of an action. Default: the caller'),
  dueOn: date.optional().describe('Of an action. Default: in 30 days'),
  beforeMs: responseMs,
});
export type ActionRequest = z.output<typeof actionBody>;

export const measureBody = closed({
  action: text(20).describe('The tuning action’s number'),
  afterMs: responseMs,
});
