import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fixes } from '../plan/column/rules.ts';
import type { Rule } from '../plan/rules.ts';
import { fixOf } from '../rule/fix/fixes.ts';
import { untouchedBy } from './untouched.ts';

const fix = (name: (typeof fixes)[number]): Rule => ({ id: name, action: 'fix', fix: name });

/** As COPY writes it. */
const copied = (text: string): Buffer =>
  Buffer.from(
    text.replace(
      /[\\\t\n\r\b\f\v]/g,
      (c) => `\\${{ '\t': 't', '\n': 'n', '\r': 'r', '\b': 'b', '\f': 'f', '\v': 'v' }[c] ?? c}`,
    ),
  );
const passes = (rules: Rule[], text: string): boolean => {
  const untouched = untouchedBy(rules, 'never');
  const bytes = Buffer.concat([Buffer.from('x\t'), copied(text), Buffer.from('\ty')]);
  return typeof untouched === 'function' ? untouched(bytes, 2, bytes.length - 2) : untouched === true;
};

const text = fc.string({
  unit: fc.oneof(
    fc.constantFrom(
      ...' \t\n\\tN09azAZ,.-',
      '导',
      '菌',
      '，',
      '\u3000',
      '\u00a0',
      '\ufeff',
      '１',
      'é',
      'e',
      '\u0301',
      '\x85',
    ),
    fc.string({ unit: 'binary', minLength: 1, maxLength: 1 }).filter((c) => c !== '\0'),
  ),
  maxLength: 8,
});

test.each(fixes)('what passes by its bytes is what %s leaves as it is', async (name) => {
  await fc.assert(
    fc.property(text, (value) => {
      if (passes([fix(name)], value)) expect(fixOf[name](value)).toBe(value);
    }),
    { seed: 5, numRuns: 2000 },
  );
});

test.each([
  ['trim', ['', 'a', '一次性使用 12', 'a b']],
  ['upper', ['AB-1 导管']],
  ['half-width', ['AB-1 导管']],
  ['nfc', ['导管']],
  ['undouble-encoding', ['AB-1']],
  ['null-if-empty', ['a']],
] as const)('%s need not look at usual texts', (name, values) => {
  expect(values.filter((value) => !passes([fix(name)], value))).toEqual([]);
});

test('NULL passes where the column takes it and no rule has another value for it', () => {
  const none = Buffer.from('\\N');
  const [trim, fallback]: Rule[] = [fix('trim'), { id: 'd', action: 'fix', default: 'x' }];
  const asked = (rules: Rule[], nulls: 'never' | 'taken' | 'refused') => {
    const untouched = untouchedBy(rules, nulls);
    return typeof untouched === 'function' ? untouched(none, 0, 2) : untouched;
  };
  expect(asked([], 'taken')).toBe(true);
  expect(asked([], 'refused')).toBe(false);
  expect(asked([trim ?? fix('trim')], 'taken')).toBe(true);
  expect(asked([fallback ?? fix('trim')], 'taken')).toBe(false);
  expect(asked([fallback ?? fix('trim')], 'never')).toBe(true);
});

test('what a rule judges has to be looked at', () => {
  expect(
    untouchedBy([{ id: 'r', action: 'warn', unless: { null: { from: 'a' } } }], 'never'),
  ).toBeUndefined();
});
