import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { reportText } from '@perennial/domain/delivery/migration/report/hash';
import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { textHash } from '@perennial/domain/platform/hash/text';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type ApiDouble, apiDouble } from '../../testing/api-double.ts';
import { terminal } from '../../testing/terminal.ts';

let api: ApiDouble;
let cwd: string;
beforeAll(async () => {
  api = await apiDouble();
});
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'migrate-report-'));
});
afterAll(() => api.close());

const perennial = async (...argv: string[]) => {
  const of = ['--intake', api.url, '--reporting', api.url, '--key', 'pk_test', '--lang', 'en'];
  return terminal({ cwd })(...of, 'migrate', 'report', ...argv);
};
const sealed = aReport();
const text = reportText(sealed);
const hash = textHash(text);
const issued = createHash('sha256').update('%PDF a copy').digest('hex');
const answer = (trail: object = {}) => ({
  body: {
    document: {
      hash,
      report: sealed,
      sealedAt: sealed.asOf,
      trail: { recorded: hash, issued: [{ file: issued, format: 'pdf', at: sealed.asOf }], ...trail },
    },
  },
});
const copy = (name: string, content: string): string => {
  writeFileSync(join(cwd, name), content);
  return name;
};

test.each([
  [['M-1001'], 'M-1001-en.pdf', '/exports/migration.pdf'],
  [['M-1001', '--format', 'html'], 'M-1001-en.html', '/exports/migration.html'],
  [['M-1001', '--out', 'filed.json'], 'filed.json', '/exports/migration.json'],
])('%j saves %s', async (argv, file, path) => {
  api.reply({ body: { any: 'bytes' } });
  const { code, out } = await perennial(...argv);
  expect([code, out]).toEqual([0, `Saved the report as ${file}\n`]);
  expect(api.seen[0]?.path).toBe(`${path}?run=M-1001&lang=en`);
  expect(readFileSync(join(cwd, file), 'utf8')).toContain('bytes');
  rmSync(cwd, { recursive: true });
});

test.each([
  ['the JSON itself', 'r.json', text, 'this is the sealed report'],
  [
    'the same JSON laid out for people',
    'r.json',
    JSON.stringify(sealed, null, 2),
    'this is the sealed report',
  ],
  ['a PDF that was issued', 'r.pdf', '%PDF a copy', 'this exact file was issued by this installation: pdf'],
])('%s is genuine', async (_, name, content, says) => {
  api.reply(answer());
  const { code, out } = await perennial('M-1001', '--verify', copy(name, content));
  expect(code).toBe(0);
  expect(out).toContain(says);
});

test('a copy with one number changed is not, and the number is named', async () => {
  api.reply(answer());
  const file = copy('r.json', text.replace('"downtimeMs":2200', '"downtimeMs":200'));
  const { code, out } = await perennial('--verify', file);
  expect(code).toBe(1);
  expect(out).toContain('/cutovers/1/downtimeMs: 200, on record 2200');
});

test.each([
  ['a PDF nobody issued', '%PDF another copy', answer()],
  ['a report whose trail is broken', text, answer({ brokenAt: 1, why: 'its content was changed' })],
  ['a report that was never sealed', text, answer({ recorded: undefined })],
])('%s is not genuine', async (_, content, reply) => {
  api.reply(reply);
  expect((await perennial('M-1001', '--verify', copy('r', content))).code).toBe(1);
});

test('without a run there is nothing to fetch or to compare with', async () => {
  api.reply({ body: {} });
  expect((await perennial()).code).toBe(2);
  expect((await perennial('--verify', copy('r.pdf', '%PDF'))).code).toBe(2);
  expect((await perennial('M-1', '--verify', 'nowhere.pdf')).code).toBe(2);
  expect(api.seen).toEqual([]);
  expect(readdirSync(cwd)).toEqual(['r.pdf']);
});
