import { aReconciliation } from '@perennial/domain/delivery/migration/report/testing/a-reconciliation';
import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import readWorkbook from 'read-excel-file/node';
import { expect, test } from 'vitest';
import { routesFor } from '../testing/app.ts';
import { scopeOf } from '../testing/scopes.ts';

const request = (path, customer = 'acme') => {
  const { app, putReport } = routesFor(scopeOf('customer-owner', customer));
  putReport({ ...aReport(), reconciliation: aReconciliation() });
  return app.request(`/exports/reconciliation.${path}`);
};

test('the page explains each difference, and claims no signature that it lacks', async () => {
  const page = await (await request('html?run=M-1001')).text();
  for (const text of [
    '期初对账单',
    '未签署',
    '按条件筛除 -1,200.50',
    '&lt;客户&gt; 共 4 条',
    'ab'.repeat(32),
  ])
    expect(page).toContain(text);
});

test('the workbook has numbers, except where Excel would round them', async () => {
  const sheets = await readWorkbook(
    Buffer.from(await (await request('xlsx?run=M-1001&lang=en')).arrayBuffer()),
  );
  expect(sheets.find(({ sheet }) => sheet === 'Totals').data[1]).toEqual([
    '=Receivables',
    '1,234,567,890,123,456.78',
    '1,234,567,890,122,256.28',
    -1200.5,
    'filtered out -1,200.50',
    'party.owed',
  ]);
});

test('another customer, or an approval that signs none, gets no reconciliation', async () => {
  expect((await request('json?run=M-1001', 'other')).status).toBe(404);
  expect((await request('json?run=M-1001&approval=A-9')).status).toBe(404);
});
