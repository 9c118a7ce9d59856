import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { locales } from '@perennial/messages/translate';
import { migrationDocument } from '@perennial/report-layout/migration-report/document';
import type { PrintedDocument } from '@perennial/report-layout/page/model';
import { documentPage } from '@perennial/report-layout/page/page';
import { awkwardTexts, controlsIn, squeezed } from '@perennial/testkit/awkward-text';
import { html } from 'hono/html';
import { expect, test } from 'vitest';
import { noLetterhead } from '../testing/letterhead.ts';

const evil = `</style><script>alert(1)</script>"};@import url(//x)'<img src=x onerror=y>`;

const aDocument = (over: Partial<PrintedDocument> = {}): PrintedDocument => ({
  lang: 'en',
  kind: 'Report',
  no: 'M-1',
  title: 'Move',
  status: { text: 'Closed', tone: 'good' },
  facts: [['Customer', 'acme']],
  figures: [{ value: '1', label: 'row' }],
  sections: [],
  proof: { title: 'Proof', lead: 'By hash.', hash: 'a'.repeat(64), facts: [] },
  pages: ['Page ', ' of ', ''],
  ...over,
});

/** Without the bytes of its fonts, which may spell anything. */
const pageOf = async (of: PrintedDocument, issuer = {}): Promise<string> =>
  (await documentPage(of, { issuer })).replaceAll(/base64,[^)]*/g, 'base64,');

test('whatever a document holds is text: no element, no attribute and no style comes of it', async () => {
  const cell = { text: evil, note: evil, tone: 'bad' } as const;
  const page = await pageOf(
    aDocument({
      kind: evil,
      no: evil,
      title: evil,
      status: cell,
      headline: evil,
      summary: [{ title: evil, lines: [cell] }],
      facts: [[evil, cell]],
      figures: [{ value: evil, label: evil }],
      sections: [
        {
          title: evil,
          lead: evil,
          blocks: [
            { kind: 'text', text: evil },
            { kind: 'heading', text: evil },
            { kind: 'seals', parties: [{ role: evil, name: evil }], lines: [evil] },
            { kind: 'facts', facts: [[evil, evil]] },
            { kind: 'form', columns: [evil], lines: 1 },
            { kind: 'table', columns: [{ title: evil }], rows: [[cell]], total: [cell], caption: evil },
            { kind: 'bars', caption: evil, legend: [evil], bars: [{ label: evil, parts: [1], value: evil }] },
            { kind: 'spans', caption: evil, spans: [{ label: evil, from: 0, to: 1, value: evil }] },
          ],
        },
      ],
    }),
    { name: evil, hotline: evil },
  );
  expect(page).not.toMatch(/<script|<img/i);
  expect(page.slice(page.indexOf('<style>'), page.indexOf('</style>'))).not.toMatch(/@import|url\(\//);
  expect(page.match(/<\/style>/g)).toHaveLength(1);
  expect(page).toContain('&lt;script&gt;');
});

test.each(locales)(
  'in %s the report of a run holds all it needs: no script, no other address',
  async (lang) => {
    const page = await pageOf(migrationDocument(aReport(), { hash: 'a'.repeat(64) }, lang, noLetterhead));
    expect(page).toContain(`<html lang="${lang}">`);
    expect(page).toContain("default-src 'none'");
    expect(page).not.toMatch(/<script|https?:|undefined|\[object|NaN/);
    expect(page.match(/@font-face/g)).toHaveLength(2);
  },
);

test('the same report is the same page, byte by byte', async () => {
  const print = () =>
    documentPage(migrationDocument(aReport(), { hash: 'b'.repeat(64) }, 'zh-CN', noLetterhead));
  expect(await print()).toBe(await print());
});

test("users' text stays text in a document", async () => {
  const blocks = awkwardTexts.map(({ text }) => ({ kind: 'text', text }) as const);
  const all = awkwardTexts.map(({ text }) => text).join('');
  const page = await pageOf(aDocument({ no: all, title: all, sections: [{ title: 'Texts', blocks }] }));
  const paragraphs = [...page.matchAll(/<p>([^<]*)<\/p>/g)].map(([, text = '']) => squeezed(text));
  expect(controlsIn(page)).toEqual([]);
  expect(paragraphs).toEqual(
    await Promise.all(awkwardTexts.map(async ({ shown }) => `${await html`${shown}`}`)),
  );
});
