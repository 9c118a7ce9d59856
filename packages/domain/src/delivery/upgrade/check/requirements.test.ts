import { expect, test } from 'vitest';
import { aManualPlan } from '../testing/a-manual-plan.ts';
import { aPlan } from '../testing/a-plan.ts';
import { requirementFindings } from './requirements.ts';

const facts = {
  holders: [{ person: 'owen', role: 'customer-owner', customer: 'acme' }],
  sites: [{ id: 'staging', customer: 'acme', addresses: ['connection'] }],
};
const warningsOf = (plan, requirement, ...customers) =>
  requirementFindings(
    { ...plan, requirements: [{ key: 'R', tests: [], ...requirement }] },
    facts,
    customers.map((customer) => ({ customer, addresses: ['url'] })),
  ).map(({ message }) => message);

test('a customer that will get a pack and has no owner is named once', () => {
  expect(warningsOf(aPlan(), {}, 'acme', 'bohai', 'bohai')).toEqual([expect.stringContaining('bohai')]);
  expect(warningsOf(aPlan(), { customer: 'acme' }, 'acme', 'bohai')).toEqual([]);
});

test.each([
  ['command', true, false, aPlan()],
  ['command', true, true, aManualPlan()],
  ['command', true, true, aPlan({ rehearsal: { site: 'staging', waived: true } })],
  ['http', false, false, aManualPlan()],
  ['http', true, true, aPlan()],
  ['sql', false, true, aManualPlan()],
])('a %s probe (writes: %s) is named as left to a person: %s', (kind, writes, isNamed, plan) => {
  const tests = [{ id: 'p', kind: 'probe', probe: { kind }, writes }];
  expect(warningsOf(plan, { tests }, 'acme')).toEqual(isNamed ? [expect.stringContaining('R/p')] : []);
});
