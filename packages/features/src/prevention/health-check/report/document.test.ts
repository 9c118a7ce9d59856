import { documentPage } from '@perennial/report-layout/page/page';
import { aHealthCheck } from '@perennial/reporting/testing/a-health-check';
import { noLetterhead } from '@perennial/reporting/testing/letterhead';
import { expect, test } from 'vitest';
import { healthCheckDocument } from './document.ts';

const pageOf = (check, lang) => documentPage(healthCheckDocument(check, 'a'.repeat(64), lang, noLetterhead));

test('the report shows findings, what is inconclusive, tuning results and its signer, and a site’s text stays text', async () => {
  const page = await pageOf(aHealthCheck, 'en');
  for (const text of [
    '4,200 ms (required: ≤ 1,000 ms)',
    'No successful backup',
    '900 ms before, 120 ms after',
    'Li Wei',
  ])
    expect(page).toContain(text);
  expect(page).not.toContain('<script>');
  const rejected = await pageOf({ ...aHealthCheck, state: 'rejected' }, 'zh-CN');
  expect([rejected.includes('慢查询'), rejected.includes('Li Wei')]).toEqual([true, false]);
});
