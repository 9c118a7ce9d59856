import { readYaml } from '@perennial/domain/input/yaml/edit';
import { expect, test } from 'vitest';
import { bind } from './bind.ts';
import { draftOf } from './draft.ts';
import { type Field, initialValues, rowsOf, type Values } from './fields.ts';
import { rebase } from './rebase.ts';

const line = (name: string): Field => ({ kind: 'line', name, label: name });
const fields: Field[] = [
  line('name'),
  { kind: 'many', name: 'tags', label: 'Tags', choices: [] },
  { kind: 'rows', name: 'contacts', label: 'Contacts', add: '', columns: [line('name'), line('phone')] },
];
const [ann, bob] = [
  { name: 'Ann', hidden: 1 },
  { name: 'Bob', hidden: 2 },
];
const stored = { name: 'Acme', tags: ['a', 'b'], contacts: [ann, bob] };
const base = initialValues(bind(fields, stored).fields);
const [annRow, bobRow] = rowsOf(base.contacts ?? '');
const contacts = (...rows: unknown[]): Values => ({ contacts: JSON.stringify(rows) });

test.each<[string, Values, object, object]>([
  ['different fields', { name: 'Mine' }, { tags: ['c'] }, { name: 'Mine', tags: ['c'] }],
  ['the same field', { name: 'Mine' }, { name: 'Theirs' }, { name: 'Mine' }],
  ['one set', { tags: 'b\nm' }, { tags: ['a', 'b', 't'] }, { tags: ['b', 't', 'm'] }],
  [
    'a list, by adding a row each',
    contacts(annRow, bobRow, { name: 'Mine', $key: 'new' }),
    { contacts: [ann, bob, { name: 'Theirs' }] },
    { contacts: [ann, bob, { name: 'Theirs' }, { name: 'Mine' }] },
  ],
  [
    'a list, in which my row has moved',
    contacts(annRow, { ...bobRow, name: 'Rob' }),
    { contacts: [{ ...bob, phone: '1' }] },
    { contacts: [{ name: 'Rob', phone: '1', hidden: 2 }] },
  ],
  [
    'a row, which they removed',
    contacts({ ...annRow, phone: '1' }, bobRow),
    { contacts: [bob] },
    { contacts: [{ name: 'Ann', phone: '1' }, bob] },
  ],
])('both change %s', (_, mine, theirs, saved) => {
  const form = bind(fields, { ...stored, ...theirs });
  const { values, changes } = rebase(form.fields, base, { ...base, ...mine });
  expect(form.bodyOf(values)).toEqual({ ...stored, ...saved });
  expect(changes.map(({ field }) => field.name)).toEqual(Object.keys(theirs));
});

test('a YAML document is merged by value, and half-written text is kept', () => {
  const file: Field = {
    kind: 'document',
    name: 'file',
    label: '',
    initially: 'a: 1\nb: 3',
    render: () => null,
  };
  const onto = (mine: string) => rebase([file], { file: 'a: 1\nb: 1' }, { file: mine });
  expect(readYaml(onto('a: 2\nb: 1').values.file ?? '')).toEqual({ a: 2, b: 3 });
  expect(onto('a: [')).toMatchObject({
    values: { file: 'a: [' },
    changes: [{ removed: ['b: 1'], added: ['b: 3'] }],
  });
});

test('a draft has the changed fields, and no secret', () => {
  const secret: Field = { kind: 'secret', name: 'value', label: '' };
  const all: Field[] = [
    ...['title', 'same', 'url', 'value'].map(line),
    secret,
    { kind: 'password', name: 'password', label: '' },
    { kind: 'code', name: 'code', label: '' },
    { ...line('token'), sensitive: true },
    { kind: 'rows', name: 'rows', label: '', add: '', columns: [secret] },
  ];
  const values = {
    ...Object.fromEntries(all.map(({ name }) => [name, 'x'])),
    url: 'postgres://erp:pw@db/erp',
  };
  expect(draftOf(all, { values, base: { same: 'x' }, key: 'k' })).toEqual({
    values: { title: 'x' },
    base: { title: '' },
    key: 'k',
  });
});
