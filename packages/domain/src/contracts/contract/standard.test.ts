import { expect, test } from 'vitest';
import { checkContract } from './check.ts';
import { standardContract } from './standard.ts';

test.each([
  ['2026-12-26', '2027-12-25'],
  ['2027-03-01', '2028-02-29'],
  ['2028-02-29', '2029-02-28'],
])('a standard contract from %s is valid and runs to %s, also for the longest id and name', (from, to) => {
  const file = standardContract({
    customer: 'c'.repeat(63),
    customerName: '康'.repeat(200),
    from,
    timeZone: 'Asia/Shanghai',
  });
  expect(checkContract(file)).toMatchObject({ contract: { from, to } });
  expect(Object.keys(file.services ?? {})).toHaveLength(12);
});
