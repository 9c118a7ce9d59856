import { readFileSync } from 'node:fs';
import { checkContract } from '@perennial/domain/contracts/contract/check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { inForceAt } from './example.ts';

const shipped = readFileSync(new URL('../../../examples/annual-contract.yaml', import.meta.url), 'utf8');

test.each([
  ['2026-12-31T23:59:00+08:00', 'acme-2026', '2026-12-01', '2027-11-30'],
  ['2027-01-01T00:00:00+08:00', 'acme-2027', '2027-01-01', '2027-12-31'],
  ['2027-03-15T12:00:00+08:00', 'acme-2027', '2027-03-01', '2028-02-29'],
  ['2028-02-29T12:00:00+08:00', 'acme-2028', '2028-02-01', '2029-01-31'],
])('at %s the example is a valid contract for a year', (now, id, from, to) => {
  expect(checkContract(parse(inForceAt(shipped, Date.parse(now))))).toMatchObject({
    contract: { id, from, to, phases: [{ from }, { to }] },
  });
});

test('nothing but the dates changes', () => {
  expect(inForceAt(shipped, Date.parse('2026-01-20T00:00:00Z'))).toBe(shipped);
});
