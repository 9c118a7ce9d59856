import { expect, test } from 'vitest';
import { defineRecord, textOf } from './define.ts';
import { applyUpdate } from './lifecycle.ts';
import { createBody, updateBody } from './schema.ts';

const labels = { 'singular': 'Problem', 'plural': 'Problems', 'cause.code': 'Code defect' };
const problem = defineRecord({
  name: 'problem',
  fields: {
    title: { kind: 'text', max: 10 },
    cause: { kind: 'choice', values: ['code', 'data'], optional: true, editable: true },
  },
  transitions: { open: ['known'], known: ['closed'], closed: ['open'] },
  closedStates: ['closed'],
  labels: { en: labels },
});
const record = { no: 'P-1001', state: 'known', title: 'Slow', rev: 1 };

test('a transition that is not listed is refused with those that are', () => {
  expect(() => applyUpdate(problem, record, { state: 'open', reason: 'r' }, 5)).toThrow(
    expect.objectContaining({ code: 'record.illegalTransition', details: { allowed: ['closed'] } }),
  );
});

test('closing stores the time and outcome, and reopening removes them', () => {
  const closed = applyUpdate(problem, record, { state: 'closed', reason: 'Fixed' }, 5).record;
  expect(closed).toEqual({ ...record, state: 'closed', closedAt: 5, outcome: 'Fixed' });
  expect(applyUpdate(problem, closed, { state: 'open', reason: 'Back' }, 6).record).toEqual({
    ...record,
    state: 'open',
  });
});

test('only real changes are recorded', () => {
  expect(applyUpdate(problem, record, { state: 'known', reason: 'r' }, 5)).toBeUndefined();
  const edit = applyUpdate(problem, record, { state: 'known', cause: 'code', reason: 'r' }, 5);
  expect(edit.changes).toEqual([{ path: '/cause', old: null, new: 'code' }]);
  expect(textOf(problem, edit.record, 'cause', 'en')).toBe('Code defect');
});

test.each([
  ['a missing field', createBody, {}],
  ['a text that is too long', createBody, { title: 'x'.repeat(11) }],
  ['an unknown choice', createBody, { title: 'x', cause: 'luck' }],
  ['a field that is not editable', updateBody, { title: 'x', reason: 'r' }],
  ['an update without a change', updateBody, { reason: 'r' }],
  ['an update without a reason', updateBody, { cause: 'code' }],
])('%s is refused', (_, schemaOf, body) => {
  expect(schemaOf(problem).safeParse(body).success).toBe(false);
});

test('numbers and booleans are validated', () => {
  const gauge = defineRecord({
    ...problem,
    fields: { error: { kind: 'number', min: -1, max: 1 }, sealed: { kind: 'boolean' } },
  });
  const accepts = (change) => createBody(gauge).safeParse({ error: 0, sealed: false, ...change }).success;
  expect([{ error: -0.5 }, { error: 2 }, { error: '0' }, { sealed: 'no' }].map(accepts)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
