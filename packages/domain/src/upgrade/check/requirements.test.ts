import { expect, test } from 'vitest';
import { requirementFindings } from './requirements.ts';

const holders = [{ person: 'owen', role: 'customer-owner', customer: 'acme' }];
const sites = [{ customer: 'acme' }, { customer: 'bohai' }, { customer: 'bohai' }];

test('a customer that will get a pack and has no owner is named once', () => {
  expect(requirementFindings({ requirements: [{}] }, { holders }, sites)).toMatchObject([
    { level: 'warning', message: expect.stringContaining('bohai') },
  ]);
  for (const plan of [{}, { requirements: [{ customer: 'acme' }] }])
    expect(requirementFindings(plan, { holders }, sites)).toEqual([]);
});
