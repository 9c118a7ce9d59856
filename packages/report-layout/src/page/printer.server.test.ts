import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { awkwardTexts } from '@perennial/testkit/awkward-text';
import { afterAll, expect, test } from 'vitest';
import { migrationDocument } from '../migration-report/document.ts';
import { documentPage } from './page.ts';
import { openPrinter } from './printer.ts';

const noLetterhead = { issuer: {}, nameOf: (_, id) => id };
const printer = openPrinter();
afterAll(() => printer.close());

const textOf = (pdf: Uint8Array): string => Buffer.from(pdf).toString('latin1');

test('a report becomes A4 pages with its Chinese font embedded by name', async () => {
  const page = await documentPage(
    migrationDocument(aReport(), { hash: 'a'.repeat(64) }, 'zh-CN', noLetterhead),
  );
  const pdf = textOf(await printer.print(page));
  expect(pdf).toMatch(/^%PDF-1/);
  expect(pdf).toMatch(/\/FontName \/[A-Z]{6}\+NotoSansSC-Regular/);
  expect(pdf).toMatch(/\/FontName \/[A-Z]{6}\+NotoSansSC-Bold/);
  expect(pdf).not.toMatch(/\/Subtype ?\/Type3/);
  const [, width, height] = /\/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/.exec(pdf) ?? [];
  // To the point: 210 by 297 mm.
  expect(Math.abs(Number(width) - 595.28)).toBeLessThan(1);
  expect(Math.abs(Number(height) - 841.89)).toBeLessThan(1);
  expect(pdf.match(/\/Type \/Page\b/g)?.length).toBeGreaterThan(2);
}, 120_000);

test('a printer that lost its browser, or gave it back, takes another', async () => {
  const page = '<!doctype html><p>one';
  await printer.print(page);
  await printer.close();
  expect(textOf(await printer.print(page))).toMatch(/^%PDF/);
}, 120_000);

test('a page of a document runs no script and reaches nothing', async () => {
  const page = `<!doctype html><p id="p">kept<script>document.getElementById('p').remove()</script>`;
  const plain = await printer.print('<!doctype html><p id="p">kept');
  expect(Math.abs((await printer.print(page)).length - plain.length)).toBeLessThan(200);
}, 120_000);

test("users' text becomes neither a link nor an image in a PDF", async () => {
  const active = /\/Subtype ?\/(Link|Image)|\/JavaScript/;
  const report = migrationDocument(aReport(), { hash: 'a'.repeat(64) }, 'en', noLetterhead);
  // A colour emoji may be printed as an image.
  const texts = awkwardTexts.map(({ text }) => text.replace(/\p{Extended_Pictographic}/gu, ''));
  const sections = [{ title: 'Texts', blocks: texts.map((text) => ({ kind: 'text', text }) as const) }];
  const pdf = textOf(
    await printer.print(await documentPage({ ...report, title: texts.join(' '), sections })),
  );
  expect(pdf).toMatch(/^%PDF/);
  expect(pdf).not.toMatch(active);
  expect(textOf(await printer.print('<!doctype html><a href="https://vendor.example">a</a>'))).toMatch(
    active,
  );
}, 120_000);
