/** What the forms send is what intake takes: held against its own schemas. */

import type { Clock } from '@perennial/client/client';
import { commandBodies } from '@perennial/domain/desk/ticket/schema';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { instantOf } from '../../../../api/user-time.ts';
import type { Field, Form, Values } from '../../../../parts/form/fields.ts';
import { type FormCommand, formsFor } from './forms.ts';

const t = await loadConsoleMessages('en');

const formsOf = (isRequest: boolean): Record<FormCommand, Form> =>
  formsFor(t, {
    ticket: {
      type: isRequest ? 'request' : 'incident',
      level: 'P3',
      milestones: { triagedAt: '2026-01-05T09:00:00+08:00' },
      offer: {
        choices: {
          priority: ['P2'],
          retype: ['question'],
          'attach-clock': ['recall'],
          'stop-clock': ['adverse-event'],
        },
      },
      clocks: [{ name: 'adverse-event', goal: 'manual' } as Clock],
    },
    me: 'Li Wei',
    clockName: (name) => name,
    siblings: [{ no: 'T-1002', level: 'P3', title: 'The same' }],
  });

const typed = (field: Field): string => {
  if (field.kind === 'choice' || field.kind === 'pick')
    return field.initially ?? field.choices[0]?.value ?? '';
  if (field.kind === 'flag') return '';
  if (field.name === 'ticket') return ' 1002';
  if (field.kind === 'entry') return 'li-wei';
  if (field.kind === 'instant') return field.name === 'to' ? '2026-01-05T17:00' : '2026-01-05T09:00';
  return field.name === 'plan'
    ? 'restore the view from last night’s copy and print again'
    : `some ${field.name}`;
};

/** As somebody fills it in who sees only what is shown. */
const fill = (command: FormCommand, isRequest: boolean, first: Values = {}): object => {
  const { fields, bodyOf } = formsOf(isRequest)[command];
  let values: Values = first;
  for (const field of fields)
    if (values[field.name] === undefined && (field.when?.(values) ?? true))
      values = { ...values, [field.name]: typed(field) };
  return bodyOf(values);
};

test.each(Object.keys(formsOf(false)) as FormCommand[])(
  'the form of %s makes a body that intake takes',
  (command) => {
    const chosen: Values = command === 'verify' ? { function: 'pass' } : {};
    for (const isRequest of [true, false])
      expect(
        commandBodies[command].safeParse(fill(command, isRequest, chosen)).error?.issues,
      ).toBeUndefined();
  },
);

test.each(['change', 'noChange', 'later'])(
  'a change record of kind "%s" is taken on closing and on a fix',
  (changed) => {
    for (const command of ['close', 'propose-fix'] as const)
      expect(
        commandBodies[command].safeParse(fill(command, false, { changed })).error?.issues,
      ).toBeUndefined();
  },
);

test('a verification names what was checked and nothing else', () => {
  const body = fill('verify', false, { function: 'pass', data: 'fail', regression: 'open', note: '' });
  expect(body).toEqual({
    checks: [
      { kind: 'function', result: 'pass' },
      { kind: 'data', result: 'fail' },
    ],
  });
});

test('a wall time becomes the same instant, with its offset', () => {
  const text = instantOf('2026-01-05T09:30');
  expect(text).toMatch(/^2026-01-05T09:30:00[+-]\d\d:\d\d$/);
  expect(Date.parse(text)).toBe(new Date('2026-01-05T09:30').getTime());
});
