import { expect, test } from 'vitest';
import { askedReportOf } from './compare-report.ts';

test.each([
  ['acme', '2026-Q1'],
  ['acme.2026', '2026-02-15..2026-05-14'],
])('finds the report of %s for %s by its workflow', async (contract, period) => {
  const store = { quarterlyReports: { read: async () => ({ review: { state: 'asked' } }) } };
  expect(await askedReportOf({ store }, { tenant: 'north', no: `${contract}.${period}` })).toEqual({
    contract,
    period,
  });
});
