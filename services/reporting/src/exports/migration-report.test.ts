import { createHash } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import { reportText } from '@perennial/domain/migration/report/hash';
import type { MigrationReport } from '@perennial/domain/migration/report/rules';
import { after, aReport } from '@perennial/domain/migration/report/testing/a-run';
import { coded } from '@perennial/messages/message';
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
      ...{ by: 'a-customer-owner', what: 'migration-report', format, of: 'M-1001' },
      ...{ customer: 'acme', rows: 1, file: sha256(bytes) },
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
