import { freeId } from '@perennial/domain/customers/register/free-id';
import { expect, test } from 'vitest';
import { csvOf } from './export.ts';
import { patchOf } from './rows.ts';

test('an id comes from the name, and is numbered if the name is Chinese or the id is taken', () => {
  const taken = [{ id: 'acme' }, { id: 'customer-1' }];
  const ids = ['Müller & Söhne', 'ACME', '康达医疗'].map((name) => freeId(name, 'customer', taken));
  expect(ids).toEqual(['muller-sohne', 'acme-2', 'customer-2']);
});

test('a patch has only the changed fields, and null for a cleared one', () => {
  const before = { id: 'li', name: 'Li', manager: 'wu', contacts: { email: 'li@a.example', phone: '1' } };
  const after = { id: 'li', name: 'Li', contacts: { email: 'li@a.example' } };
  expect(patchOf('people', before, after)).toEqual({ id: 'li', manager: null, contacts: { phone: null } });
});

test('an export quotes its cells and disarms formulas', () => {
  const rows = [{ id: 'a', name: '=1+"2"', groups: ['x', 'y'], contacts: { phone: '+86 1' } }];
  expect(csvOf(rows)).toBe(
    `\uFEFF"id","name","groups","contacts.phone"\r\n"a","'=1+""2""","x;y","'+86 1"\r\n`,
  );
});
