/** What is asked for is what intake takes: held against its own schema. */
import { challengeBody } from '@perennial/domain/platform/approval/schema';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { isOptional } from '../../../parts/form/fields.ts';
import type { Way } from './capacities.ts';
import { askForm } from './decision-form.ts';

const t = await loadConsoleMessages('en');
const passkeys = [{ id: 'pk-0123456789abcdef', name: 'Laptop' }];
const ways: Way[] = [
  { purpose: 'approve' },
  { purpose: 'approve', role: 'lead', onBehalfOf: { id: 'li', name: 'Li' } },
  { purpose: 'break-glass' },
];
const form = askForm(ways, passkeys, t);
const initial = { way: '0', verdict: 'approve', how: 'password', reason: '' };

test.each([
  [initial, { purpose: 'approve', verdict: 'approve' }],
  [
    { ...initial, way: '1', how: passkeys[0]?.id ?? '' },
    { purpose: 'approve', verdict: 'approve', role: 'lead', onBehalfOf: 'li', credential: passkeys[0]?.id },
  ],
  [
    { ...initial, verdict: 'reject', reason: 'no backup' },
    { purpose: 'approve', verdict: 'reject', reason: 'no backup' },
  ],
  [
    { ...initial, way: '2', verdict: 'reject', reason: 'outage' },
    { purpose: 'break-glass', verdict: 'approve', reason: 'outage' },
  ],
])('%j asks for %j', (values, asked) => {
  const body = form.bodyOf(values);
  expect(body).toEqual(asked);
  expect(challengeBody.safeParse(body).error?.issues).toBeUndefined();
});

test('a rejection and an emergency need a reason, an approval does not', () => {
  const reason = form.fields.find(({ name }) => name === 'reason');
  if (!reason) throw new Error('the form asks for no reason');
  const optional = (over: object): boolean => isOptional(reason, { ...initial, ...over });
  expect([optional({}), optional({ verdict: 'reject' }), optional({ way: '2' })]).toEqual([
    true,
    false,
    false,
  ]);
});

test('what leaves no choice is not asked', () => {
  const { fields } = askForm([{ purpose: 'approve' }], [], t);
  expect(fields.filter(({ when }) => when?.(initial) ?? true).map(({ name }) => name)).toEqual([
    'verdict',
    'reason',
  ]);
});

test('an outdated approval offers only its rejection', () => {
  const { fields } = askForm([{ purpose: 'approve' }], [], t, { isOutdated: true });
  expect(fields.find(({ name }) => name === 'verdict')).toMatchObject({
    choices: [{ value: 'reject' }],
    initially: 'reject',
  });
});
