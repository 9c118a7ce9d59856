import { createHash } from 'node:crypto';
import { quarterlyDocument } from '@perennial/report-layout/quarterly-report/document';
import { expect, test } from 'vitest';
import { routesFor } from '../testing/app.ts';
import { aContract } from '../testing/contracts.ts';
import { aQuarter } from '../testing/quarters.ts';
import { scopeOf } from '../testing/scopes.ts';

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

const service = (customer = 'acme') => {
  const given = routesFor(scopeOf('customer-owner', customer));
  const stored = aQuarter({
    promises: [
      {
        ticket: 'T-1001',
        module: 'inventory',
        level: 'P1',
        kind: 'sla',
        clock: 'response',
        outcome: 'breached',
        dueAt: 1_767_582_000_000,
        overrunMs: 60_000,
      },
    ],
    use: [
      {
        service: 'training',
        unit: 'days',
        period: '2026',
        limit: 10,
        reserved: 0,
        drawn: 2,
        billed: 0,
      },
    ],
  });
  given.putContract(aContract());
  given.putQuarter(stored);
  return given;
};

const address = (format: string, lang = 'en') =>
  `/exports/quarterly.${format}?contract=acme-2026&period=2026Q1&lang=${lang}`;

test('the JSON is what was hashed, to the byte', async () => {
  const response = await service().app.request(address('json'));
  expect(response.headers.get('x-report-hash')).toBe(sha256(new Uint8Array(await response.arrayBuffer())));
});

test.each([
  ['en', ['Quarterly report', 'Annual service', '>0.0 %', 'We missed 1 SLA target', 'Rollback success rate']],
  ['zh-CN', ['季度评估报告', '年度服务合同', '变更回退成功率', '培训与知识转移', '>无<']],
])('in %s it names what it measures, and what it could not', async (lang, words) => {
  const { app, exported } = service();
  const response = await app.request(address('html', lang));
  const page = (await response.text()).replaceAll('\u00a0', ' ');
  for (const word of words) expect(page).toMatch(new RegExp(word));
  expect(exported).toMatchObject([{ what: 'quarterly-report', of: 'acme-2026.2026-Q1', customer: 'acme' }]);
});

test('a quarter that is over says so before it is sealed; one that goes on says how far it is told', () => {
  const { report } = aQuarter({});
  const statusOf = (final: boolean) => quarterlyDocument({ ...report, final }, { hash: '' }, 'en').status;
  expect(statusOf(true)).toMatchObject({ text: 'Not sealed yet', note: 'The period has ended' });
  expect(statusOf(false)).toMatchObject({ text: 'Interim', note: expect.stringContaining('data as of') });
});

test('it lists a signed change to the past with its signer', () => {
  const statement = { 'en': 'Waives CNY 200', 'zh-CN': '放弃 200 元' };
  const signedBy = { id: 'owen', name: 'Owen' };
  const { report } = aQuarter({
    concessions: [{ approval: 'A.1', kind: 'credit', about: 'T-1.2.late', statement, signedBy, signedAt: 0 }],
  });
  const { sections } = quarterlyDocument(report, { hash: '' }, 'zh-CN');
  expect(sections.find(({ title }) => title === '追溯调整')?.blocks).toMatchObject([
    { rows: [['1. 放弃服务抵扣', { text: 'Owen' }, '未折算金额']] },
  ]);
  expect(sections.filter(({ appendix }) => appendix).flatMap(({ blocks }) => blocks)).toContainEqual({
    kind: 'text',
    text: '放弃 200 元',
  });
});

test('it is printed', async () => {
  const response = await service().app.request(address('pdf', 'zh-CN'));
  expect(new TextDecoder().decode(await response.arrayBuffer())).toMatch(/^%PDF/);
});

test('a contract of somebody else, and a period that is none, have no report', async () => {
  expect((await service('bohai').app.request(address('json'))).status).toBe(404);
  const { app } = service();
  expect((await app.request('/exports/quarterly.json?contract=acme-2026&period=2026-Q5')).status).toBe(422);
});
