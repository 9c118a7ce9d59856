import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { closed } from '../../../input/closed.ts';
import { isObject } from '../../../input/is-object.ts';
import { rule } from '../../../input/rule.ts';
import { fixes } from './column/rules.ts';
import { condition, expression, identifier } from './expression-schema.ts';
import type { Rule } from './rules.ts';

const id = z.string().regex(/^[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}$/u, rule('input.idWithDots'));
export const planId = id;

const text = z.string().trim().min(1, rule('input.notEmpty')).max(500);
const sql = z.string().trim().min(1).max(20_000);

export { sql as planSql, text as planText };

const names = z.array(identifier).min(1).max(64);

const fixRule = closed({ id, action: z.literal('fix'), fix: z.enum(fixes) });
const defaultRule = closed({ id, action: z.literal('fix'), default: z.string().max(10_000) });
const testRule = closed({ id, action: z.enum(['warn', 'reject', 'stop']), unless: condition });

const member = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? Object.entries(value).find(([key]) => key === name)?.[1]
    : undefined;

/** Selects the schema by `action` and, for `fix`, by whether there is a `default`. */
export const planRule: z.ZodType<Rule> = z.unknown().transform((value, ctx): Rule => {
  const action = member(value, 'action');
  const fix = member(value, 'default') === undefined ? fixRule : defaultRule;
  const known = action === 'fix' || action === 'warn' || action === 'reject' || action === 'stop';
  if (isObject(value) && !known) {
    const hint = msg('input.oneOf', { values: ['fix', 'warn', 'reject', 'stop'] });
    const message = action === undefined ? msg('input.requiredWith', { hint }) : hint;
    const code = action === undefined ? 'missing' : 'invalid_value';
    ctx.addIssue({ code: 'custom', params: { code }, ...message, path: ['action'], input: value });
    return z.NEVER;
  }
  const schema: z.ZodType<Rule> = action === 'fix' ? fix : testRule;
  const parsed = schema.safeParse(value, { reportInput: true });
  if (parsed.success) return parsed.data;
  ctx.issues.push({ code: 'invalid_union', errors: [parsed.error.issues], input: value });
  return z.NEVER;
});

const rules = z.array(planRule).max(100);

export const columnPlan = closed({
  to: identifier,
  value: expression,
  rules: rules.optional(),
  lossy: text.optional(),
  onMerge: z.enum(['sum', 'first']).optional(),
});

const someColumns = z.array(columnPlan).max(1_600);
const noColumns = rule('plan.columnsRequired');
const columns = someColumns.min(1, noColumns);

const split = closed({
  into: identifier,
  of: expression,
  separator: z.string().min(1).max(100),
  columns,
});

const delta = z.discriminatedUnion('by', [
  closed({ by: z.literal('log') }),
  closed({ by: z.literal('updatedAt'), column: identifier }),
  closed({ by: z.literal('none') }),
]);

const back = z.union(
  [
    z.literal('listed'),
    z
      .array(closed({ to: identifier, value: expression }))
      .min(1)
      .max(1_600),
  ],
  rule('plan.backFormat'),
);

export const tablePlan = closed({
  name: id,
  from: identifier,
  merge: z
    .array(closed({ table: identifier, on: names }))
    .max(20)
    .optional(),
  to: identifier,
  key: names.optional(),
  upsertKey: z.array(identifier).max(64).optional(),
  mode: z.enum(['copy', 'upsert']).optional(),
  where: sql.optional(),
  allow: closed({ dropped: text.optional(), repeated: text.optional(), crossed: text.optional() }).optional(),
  columns: someColumns,
  otherColumns: z.literal('same-name').optional(),
  splits: z.array(split).max(20).optional(),
  rules: rules.optional(),
  mergeOn: names.optional(),
  delta: delta.optional(),
  back: back.optional(),
}).refine((table) => table.columns.length > 0 || table.otherColumns !== undefined, {
  path: ['columns'],
  params: { code: 'too_small' },
  ...noColumns,
});
