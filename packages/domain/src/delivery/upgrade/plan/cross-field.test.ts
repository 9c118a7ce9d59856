import { expect, test } from 'vitest';
import { aPlan } from '../testing/a-plan.ts';
import { readUpgradePlan } from './read.ts';
import type { HealthCheck } from './rules.ts';

const command = { kind: 'command', run: './erp count' } as const;
const faults = (over: Partial<HealthCheck>) => {
  const read = readUpgradePlan(aPlan({ checks: [{ id: 'one', probe: command, ...over }] }));
  return 'faults' in read ? read.faults.map(({ path }) => path) : [];
};

test.each<[string, Partial<HealthCheck>]>([
  ['a measurement that nothing is compared with', {}],
  ['bounds without any', { expect: {} }],
])('%s could never pass, and is a fault of the plan', (_, check) => {
  expect(faults(check)).toEqual(['/checks/0/expect']);
});

test.each<[string, Partial<HealthCheck>]>([
  ['a text', { expect: { equals: 'ok' } }],
  ['a bound', { expect: { max: 0 } }],
  ['a baseline', { baseline: { maxIncreasePct: 20 } }],
  ['the status of a page', { probe: { kind: 'http', path: '/' } }],
])('%s says what it should be', (_, check) => {
  expect(faults(check)).toEqual([]);
});
