import { expect, test } from 'vitest';
import { bind } from './bind.ts';
import { type Field, initialValues, rowsOf, type Values } from './fields.ts';

const label = 'label';
const fields: Field[] = [
  { kind: 'line', name: 'name', label },
  { kind: 'instant', name: 'lastChange', label },
  { kind: 'flag', name: 'staging', label },
  { kind: 'time', name: 'quiet.from', label },
  { kind: 'many', name: 'quiet.levels', label, choices: [], when: (values) => values['quiet.from'] !== '' },
  { kind: 'rows', name: 'items', label, add: label, columns: [{ kind: 'line', name: 'name', label }] },
];
const stored = {
  name: 'Suzhou',
  lastChange: '2026-01-05T08:00:17.250+08:00',
  target: { kind: 'ssh' },
  quiet: { from: '22:00', levels: ['P3'] },
  items: [
    { name: 'a', hidden: 1 },
    { name: 'b', hidden: 2 },
  ],
};
const form = bind(fields, stored);
const initial = initialValues(form.fields);
const submit = (changes: Values) => form.bodyOf({ ...initial, ...changes });

test('an edit changes only the edited field, and keeps seconds that the form cannot show', () => {
  expect(submit({})).toEqual(stored);
  expect(submit({ name: ' 苏州 ', staging: 'true' })).toEqual({ ...stored, name: '苏州', staging: true });
});

test('a row keeps its hidden members when an earlier row is removed', () => {
  const [, second] = rowsOf(initial.items ?? '');
  expect(submit({ items: JSON.stringify([{ ...second, name: 'c' }, { name: 'new' }]) }).items).toEqual([
    { name: 'c', hidden: 2 },
    { name: 'new' },
  ]);
});

test('clearing a field removes the fields that depend on it, and their empty parent', () => {
  expect(submit({ 'quiet.from': '' })).not.toHaveProperty('quiet');
});
