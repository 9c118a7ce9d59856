import { type Message, msg } from '@perennial/messages/message';
import { z } from 'zod';
import { timeZone } from '../../../contracts/calendar/time-zone.ts';
import { closed } from '../../../input/closed.ts';
import { oneOf } from '../../../input/one-of.ts';
import { rule } from '../../../input/rule.ts';
import { compileDateFormat } from '../expression/date-format.ts';
import { compilePattern } from '../expression/pattern.ts';
import { checks } from './column/rules.ts';
import type { Condition, Expression } from './rules.ts';

/** A name as the database has it; quoting is the adapters' matter. */
export const identifier = z
  .string(rule('input.quoted'))
  .min(1, rule('input.notEmpty'))
  .max(128)
  .refine((name) => !name.includes('\0'), { params: { code: 'text' }, ...rule('input.noNul') });

const literal = z.string(rule('input.quoted')).max(10_000);

/** A string validated by `faultIn`, which uses the same compiler as the loader. */
const compiled = (most: number, code: string, faultIn: (text: string) => Message | undefined) =>
  z
    .string(rule('input.quoted'))
    .min(1, rule('input.notEmpty'))
    .max(most)
    .superRefine((text, ctx) => {
      const message = faultIn(text);
      if (message !== undefined) ctx.addIssue({ code: 'custom', params: { code }, ...message });
    });

const pattern = compiled(1_000, 'pattern', (source) => {
  const made = compilePattern(source);
  return 'fault' in made ? msg('plan.badPattern', { detail: made.fault }) : undefined;
});

const dateFormat = compiled(60, 'format', (format) => {
  const made = compileDateFormat(format);
  return 'fault' in made ? made.fault : undefined;
});

const decimal = z
  .string(rule('plan.decimalQuoted'))
  .max(60)
  .regex(/^-?\d+(\.\d+)?$/, rule('plan.decimalQuoted'));

const operand: z.ZodType<Expression> = z.lazy(() => expression);
const operands = z.array(operand).min(1).max(100);
const test: z.ZodType<Condition> = z.lazy(() => condition);
const tests = z.array(test).min(1).max(100);

export const expression: z.ZodType<Expression> = oneOf<Expression>(
  {
    from: closed({ from: identifier }),
    constant: closed({ constant: literal.nullable() }),
    concat: closed({ concat: operands, separator: literal.optional() }),
    coalesce: closed({ coalesce: operands }),
    part: closed({
      part: closed({ of: operand, separator: literal.min(1), index: z.int().positive().max(10_000) }),
    }),
    replace: closed({ replace: closed({ in: operand, pattern, with: literal }) }),
    lookup: closed({
      lookup: closed({
        table: identifier,
        key: operands,
        by: z.array(identifier).min(1).max(32).optional(),
        value: identifier,
        else: z.enum(['null', 'reject']).optional(),
      }),
    }),
    targetLookup: closed({
      targetLookup: closed({
        table: identifier,
        key: operands,
        by: z.array(identifier).min(1).max(32),
        value: identifier,
        else: z.enum(['null', 'reject']).optional(),
      }),
    }),
    newId: closed({ newId: operands }),
    idOf: closed({ idOf: closed({ table: identifier, key: operands }) }),
    codes: closed({
      codes: closed({
        of: operand,
        map: z.record(z.string(), literal).refine((map) => Object.keys(map).length > 0, {
          params: { code: 'missing' },
          ...rule('plan.codesRequired'),
        }),
        else: z.enum(['keep', 'null', 'reject']).optional(),
      }),
    }),
    convert: closed({ convert: closed({ of: operand, factor: decimal, scale: z.int().min(0).max(100) }) }),
    date: closed({
      date: closed({
        of: operand,
        format: dateFormat,
        zone: timeZone.optional(),
        zero: z.enum(['null', 'reject']).optional(),
      }),
    }),
    // biome-ignore lint/suspicious/noThenProperty: a word of the plan; no function ever stands there
    when: closed({ when: closed({ is: test, then: operand, else: operand.optional() }) }),
  },
  ['separator'],
);

export const condition: z.ZodType<Condition> = oneOf<Condition>(
  {
    equals: closed({ equals: z.tuple([operand, operand]) }),
    null: closed({ null: operand }),
    matches: closed({ matches: closed({ value: operand, pattern }) }),
    in: closed({ in: closed({ value: operand, list: z.array(literal).min(1).max(10_000) }) }),
    check: closed({ check: z.enum(checks), value: operand }),
    all: closed({ all: tests }),
    any: closed({ any: tests }),
    not: closed({ not: test }),
  },
  ['value'],
);
