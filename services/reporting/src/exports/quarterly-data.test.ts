import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { metricIds } from '@perennial/domain/contracts/metrics/rules';
import type { QuarterFacts } from '@perennial/domain/contracts/quarterly-report/rules';
import { someFacts } from '@perennial/domain/contracts/quarterly-report/testing/facts';
import readWorkbook from 'read-excel-file/node';
import { expect, test } from 'vitest';
import { routesFor } from '../testing/app.ts';
import { aContract } from '../testing/contracts.ts';
import { aQuarter } from '../testing/quarters.ts';
import { scopeOf } from '../testing/scopes.ts';

const { period } = someFacts();
const hour = 3_600_000;
const at = period.from + hour;

const over: Partial<QuarterFacts> = {
  tickets: [1, 2, 3].map((i) => ({
    no: `T-${i}`,
    type: 'incident',
    module: i === 3 ? 'x' : 'inventory',
    level: 'P1',
    openedAt: at,
    respondedAt: at + i * hour,
    solutions: [],
    waitedMs: 0,
    asked: 0,
  })),
  names: { 'module/inventory': { zh: '库存', en: 'Inventory' }, 'module/x': { zh: '=1+1', en: '=1+1' } },
};

const ask = async (format: string, query = '') => {
  const given = routesFor(scopeOf('project-manager'));
  given.putContract(aContract());
  given.putQuarter(aQuarter(over));
  const path = `/exports/quarterly.${format}?contract=acme-2026&period=2026Q1&lang=en${query}`;
  return { response: await given.app.request(path), exported: given.exported };
};

test('the workbook has the figures, and a sheet for each with the records that add up to it', async () => {
  const { response, exported } = await ask('xlsx');
  const sheets = new Map(
    (await readWorkbook(Buffer.from(await response.arrayBuffer()))).map(({ sheet, data }) => [sheet, data]),
  );
  expect([...sheets.keys()]).toEqual(['Metrics', ...metricIds.map((id) => metrics[id].name.en)]);
  const figures = sheets.get('Metrics') ?? [];
  expect(figures.find(([name]) => name === 'First response time')?.slice(0, 3)).toEqual([
    'First response time',
    2,
    'h',
  ]);
  const rows = sheets.get('First response time') ?? [];
  expect(rows[0]).toEqual(['Record', 'Time', 'Level', 'Module', 'Hours']);
  expect(rows.slice(1).map((row) => [row[0], row[4]])).toEqual([
    ['T-1', 1],
    ['T-2', 2],
    ['T-3', 3],
  ]);
  expect(exported).toMatchObject([{ what: 'quarterly-report', format: 'xlsx', of: 'acme-2026.2026-Q1' }]);
});

test('the same as text: one figure alone where it is asked for, and no name is a formula', async () => {
  const { response } = await ask('csv', '&figure=tickets-opened');
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(await response.arrayBuffer());
  const [heading, ...rows] = text.trimEnd().split('\r\n');
  expect(heading?.startsWith('\ufeffid,Metric,Value,Record,Time')).toBe(true);
  expect(rows.map((row) => row.split(',').slice(0, 4))).toEqual([
    ['tickets-opened', 'Tickets opened', '3', 'T-1'],
    ['tickets-opened', 'Tickets opened', '3', 'T-2'],
    ['tickets-opened', 'Tickets opened', '3', 'T-3'],
  ]);
  expect(rows[2]).toContain("'=1+1");
});

test('a figure nobody knows is refused with those there are', async () => {
  const { response } = await ask('csv', '&figure=mood');
  expect(response.status).toBe(422);
  expect(await response.json()).toMatchObject({ errors: [{ path: '/figure' }] });
});
