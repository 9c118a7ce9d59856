import { createHash } from 'node:crypto';
import { routesFor } from '@perennial/reporting/testing/app';
import { scopeOf } from '@perennial/reporting/testing/scopes';
import readExcelFile from 'read-excel-file/node';
import { expect, test } from 'vitest';

const get = (file, no, role = 'customer-owner') =>
  routesFor(scopeOf(role, 'acme')).app.request(`/exports/${file}?no=${no}&lang=en`);

test('a workbook has numbers, leaves a missing figure empty, and keeps every digit of a large sum', async () => {
  const [overview, counts] = await readExcelFile(
    Buffer.from(await (await get('dashboard.xlsx', 'BR-1001')).arrayBuffer()),
  );
  expect(overview.data.at(-1)).toEqual(['Trace time', null, null, null, null, 'Not mapped for this site']);
  expect(counts.sheet).toBe('1 Counts  a b   <b>');
  expect(counts.data.slice(1, 3)).toEqual([
    ['2026-02', null, null, null],
    ['2026-03', expect.closeTo(0.99999999, 10), '9007199254740993', '9007199254740994'],
  ]);
});

test('the printed report says what is missing, and a private one is not found', async () => {
  const page = await (await get('dashboard.html', 'BR-1001')).text();
  for (const text of ['99.9%', 'Not mapped for this site', '2026-04-01 01:00 Asia/Shanghai', ': &lt;b&gt;'])
    expect(page).toContain(text);
  expect((await get('dashboard.pdf', 'BR-1002')).status).toBe(404);
});

test('a user whom no dashboard names gets the report in no format', async () => {
  for (const format of ['pdf', 'xlsx', 'html', 'json'])
    expect((await get(`dashboard.${format}`, 'BR-1001', 'customer')).status).toBe(404);
});

test('an assessment shows cost, payback and its signer, and its JSON has the printed hash', async () => {
  const page = await (await get('assessment.html', 'AS-1001')).text();
  const hash = createHash('sha256')
    .update(await (await get('assessment.json', 'AS-1001')).text())
    .digest('hex');
  for (const text of [
    '¥60,000.50',
    '7 months',
    'Availability: 99.99%',
    'Outages: Not measured',
    '吴涛 · 2026-04-01',
    hash,
  ])
    expect(page).toContain(text);
});
