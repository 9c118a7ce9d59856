import { createHash } from 'node:crypto';
import { dayAt } from '@perennial/domain/time/china';
import { routesFor } from '@perennial/reporting/testing/app';
import { scopeOf } from '@perennial/reporting/testing/scopes';
import { noon } from '@perennial/reporting/testing/tickets';
import { readSheet } from 'read-excel-file/node';
import { expect, test } from 'vitest';

const get = (path: string, scope = scopeOf('qa')) => routesFor(scope).app.request(`/exports/${path}`);
const text = async (path: string) => (await get(path)).text();
const daysAgo = (days: number) => dayAt(noon - days * 86_400_000);

test('the table says who was trained on which revision on each date', async () => {
  const on = async (days: number) =>
    (await (await get(`training.json?date=${daysAgo(days)}&item=DOC-1001`)).json()).items.map(
      ({ kind, state, revision, revisionInEffect }) => [kind, state, revision, revisionInEffect],
    );
  expect(await on(7)).toEqual([['reading', 'due', undefined, 1]]);
  expect(await on(4)).toEqual([
    ['course', 'competent', 1, 1],
    ['reading', 'due', undefined, 1],
  ]);
  expect(await on(1)).toEqual([
    ['course', 'due', 1, 2],
    ['reading', 'due', undefined, 2],
  ]);
  expect((await (await get('training.json', scopeOf('customer-owner', 'bohai'))).json()).items).toEqual([]);
});

test('Excel and CSV have the same lines, and a name is never a formula', async () => {
  const [headings, line] = await readSheet(
    Buffer.from(await (await get('training.xlsx?lang=en')).arrayBuffer()),
  );
  expect(Object.fromEntries(headings.map((name, i) => [name, line[i]]))).toMatchObject({
    'Name': '=Ada',
    'Score': 91,
    'Revision read or taught': 1,
    'Revision in effect': 2,
    'Reason': 'Content revised',
  });
  expect((await text('training.csv')).split('\r\n')[1]).toMatch(
    /'=Ada,,课程,Counting stock,stock,1,DOC-1001,2,1,是,待完成/,
  );
});

test('only a copy that is not in effect has a watermark, and its text stays text', async () => {
  expect(await text('document.html?no=DOC-1001&revision=1&lang=en')).toContain(
    '<div class="watermark">SUPERSEDED</div>',
  );
  const page = await text('document.html?no=DOC-1001');
  expect(page).toContain('&lt;script&gt;');
  expect(page).not.toMatch(/class="watermark"|<script|href="javascript/);
});

test('a certificate carries its record’s hash, and says when it no longer counts', async () => {
  const page = await text('certificate.html?record=TS-1001.ada&lang=en');
  expect(page).toContain(
    createHash('sha256')
      .update(await text('certificate.json?record=TS-1001.ada'))
      .digest('hex'),
  );
  expect(page).toContain('<div class="watermark">NOT VALID</div>');
});
