import { createHash } from 'node:crypto';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { fieldsOf } from '@perennial/domain/delivery/migration/report/fields';
import { reportText } from '@perennial/domain/delivery/migration/report/hash';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { after, aReport, requiringPlan } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { compareTotal } from '@perennial/domain/delivery/migration/report/totals';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { DomainError } from '@perennial/domain/errors';
import { coded } from '@perennial/messages/message';
import readWorkbook from 'read-excel-file/node';
import { expect, test } from 'vitest';
import { routesFor } from '../testing/app.ts';
import { scopeOf } from '../testing/scopes.ts';

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

const service = () => {
  const given = routesFor(scopeOf('customer-owner', 'acme'));
  given.putReport(aReport(), after(121));
  return given;
};

test('the JSON is what was hashed, to the byte', async () => {
  const { app } = service();
  const response = await app.request('/exports/migration.json?run=M-1001');
  const bytes = new Uint8Array(await response.arrayBuffer());
  expect(new TextDecoder().decode(bytes)).toBe(reportText(aReport()));
  expect(response.headers.get('x-report-hash')).toBe(sha256(bytes));
});

test.each([
  ['en', 'Post-cutover writes', 'Rejected by the old system'],
  ['zh-CN', '割接后写入', '被旧系统拒绝'],
])('in %s it says what became of later writes', async (lang, title, state) => {
  const text = async (laterWrites: MigrationReport['laterWrites'] | null) => {
    const { app, putReport } = routesFor(scopeOf('customer-owner', 'acme'));
    putReport({ ...aReport(), ...(laterWrites ? { laterWrites } : {}) }, after(121));
    const page = await (await app.request(`/exports/migration.html?run=M-1001&lang=${lang}`)).text();
    expect(page).toContain(title);
    return page;
  };
  expect(await text(null)).not.toContain(state);
  expect(await text([{ table: 'items', state: 'held', rows: 7 }])).toContain(state);
});

test.each([
  ['en', ['Cleansing results', 'Source profile'], 'Entire row'],
  ['zh-CN', ['清洗规则的执行结果', '源数据分析'], '整行'],
])(
  'in %s it says what the source held and the rules did; a report without the figures stays as it was',
  async (lang, titles, whole) => {
    const textOf = async (report: MigrationReport) => {
      const { app, putReport } = routesFor(scopeOf('customer-owner', 'acme'));
      putReport(report, after(121));
      return (await app.request(`/exports/migration.html?run=M-1001&lang=${lang}`)).text();
    };
    const { rules = [], profile = [], ...before } = aReport();
    const counted = rules.map((one) => ({ ...one, fixed: one.fixed * 1_000 }));
    const page = await textOf({ ...before, profile, rules: counted });
    for (const shown of [...titles, whole, 'trim', '12,000', 'items.fname', '1 – 2,000'])
      expect(page).toContain(shown);
    const old = await textOf(before);
    for (const title of titles) expect(old).not.toContain(title);
  },
);

test.each([
  ['html', 'en', 'text/html', '<!doctype html>'],
  ['pdf', 'zh-CN', 'application/pdf', '%PDF'],
])('%s in %s is a file, and the trail knows its hash', async (format, lang, type, begins) => {
  const { app, exported } = service();
  const response = await app.request(`/exports/migration.${format}?run=M-1001&lang=${lang}`);
  const bytes = new Uint8Array(await response.arrayBuffer());
  expect(response.headers.get('content-type')).toContain(type);
  expect(response.headers.get('content-disposition')).toBe(`attachment; filename="M-1001-${lang}.${format}"`);
  expect(new TextDecoder().decode(bytes)).toMatch(new RegExp(`^${begins}`));
  expect(exported).toEqual([
    {
      by: 'a-customer-owner',
      what: 'migration-report',
      format,
      of: 'M-1001',
      customer: 'acme',
      rows: 1,
      file: sha256(bytes),
    },
  ]);
});

test('what is asked wrongly, not there, or cannot be noted does not leave', async () => {
  const { app, exported, store } = service();
  const statusOf = async (query: string) => (await app.request(`/exports/migration.pdf?${query}`)).status;
  expect(await statusOf('run=seven')).toBe(422);
  expect(await statusOf('run=M-1001&lang=fr')).toBe(422);
  expect(await statusOf('run=M-7')).toBe(404);
  expect(exported).toEqual([]);
  store.exports.note = () =>
    Promise.reject(new DomainError('store.unavailable', coded({ message: 'the store is away' })));
  expect(await statusOf('run=M-1001')).toBe(503);
});

test('business totals stand side by side, and their groups stay text', async () => {
  const { app, putReport } = routesFor(scopeOf('customer-owner', 'acme'));
  const total = compareTotal(
    { id: 'owed', title: { zh: '客户应收', en: 'Receivables' }, source: '', target: '' },
    { source: [['<b>甲', '12345.6']], target: [['<b>甲', '12345.65']] },
  );
  putReport(
    aReport({
      measured: [{ load: 'load', part: 'totals', table: '', at: after(9), checks: [], totals: [total] }],
    }),
  );
  const page = await (await app.request('/exports/migration.html?run=M-1001')).text();
  expect(page).toMatch(/客户应收.*1 组有差额.*12,345.60.*12,345.65.*0.05/s);
  expect(page).not.toContain('<b>甲');
});

test('the field mapping lists every target column, the code tables and the exclusions', async () => {
  const { app, store, exported } = service();
  const columns = [{ to: 'state', value: { codes: { of: { from: 'fstate' }, map: { '01': '=active' } } } }];
  const plan: Plan = {
    ...requiringPlan(),
    tables: [{ name: 'items', from: 't_item', to: 'item', columns, otherColumns: 'same-name' }],
    exclude: [{ reason: 'Archived', tables: ['t_log'] }],
  };
  const schema = (name: string, ...names: string[]): SchemaInfo => {
    const text = { type: 'text', kind: 'text', nullable: false, hasDefault: true, generated: false } as const;
    const table = {
      name,
      columns: names.map((one) => ({ ...text, name: one })),
      primaryKey: [],
      uniques: [],
      foreignKeys: [],
      rows: 0,
    };
    return { engine: 'postgres', version: '18', encoding: 'UTF8', tables: [table] };
  };
  const fields = fieldsOf(plan, schema('t_item', 'code', 'fstate'), schema('item', 'code', 'state', 'note'));
  store.migrations.plan = async () => ({ plan });
  store.migrationReports.measured = async () => [
    { load: 'source', part: 'fields', table: '', at: 0, checks: [], fields },
  ];

  const response = await app.request('/exports/migration.xlsx?run=M-1001');
  const [mapped, , codes, excluded] = (await readWorkbook(Buffer.from(await response.arrayBuffer()))).map(
    ({ data }) => data.slice(1).map((row) => row.filter(Boolean).join('|')),
  );
  expect(mapped).toEqual([
    'items|t_item|code|text|item|code|text|是|直接取值',
    'items|t_item|fstate|text|item|state|text|是|按代码对照表转换 fstate',
    'items|t_item|item|note|text|是|不迁移，使用目标库默认值',
  ]);
  expect(codes?.[0]).toBe('items|item|state|01|=active');
  expect(excluded).toEqual(['表|t_log|Archived']);
  expect(exported).toMatchObject([{ format: 'xlsx', of: 'M-1001', rows: 3 }]);
  expect((await app.request('/exports/migration.xlsx?run=M-7')).status).toBe(404);
});

test.each([
  ['en', 'Limited: 1 limit', 'Earlier row versions are not migrated', 'Every other table'],
  ['zh-CN', '有 1 项局限', '历史版本不会迁移', '源库的其余表'],
])(
  'in %s a limited proof says so, and makes no claim about everything',
  async (lang, count, limit, claim) => {
    const { app, putReport } = routesFor(scopeOf('customer-owner', 'acme'));
    const limits = [{ evidence: 'Earlier row versions are not migrated: lot (SYSTEM VERSIONING).' }];
    const scope = { excluded: [], notCarried: [], coverage: { counts: [], limits, notices: [] } };
    putReport({ ...aReport(), scope }, after(121));
    const page = await (await app.request(`/exports/migration.html?run=M-1001&lang=${lang}`)).text();
    expect([count, limit, claim].map((text) => page.includes(text))).toEqual([true, true, false]);
  },
);
