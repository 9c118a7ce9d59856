/** A row of a sheet keeps its number in the preview, the quarantine and the findings. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { storedIn } from '@perennial/messages/stored/read';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { aPostgres, draftedRun } from '../testing/target-world.ts';

const postgres = await startPostgres();
afterAll(() => postgres.stop());

const lots = [
  ['批次库存表'],
  ['物料', '批号', '数量'],
  ['A', 'L1', '1'],
  ['A', 'L2', '2'],
  ['小计', null, '3'],
  ['X', 'L3', '4'],
  ['A', 'L4', '许多'],
  ['A', 'L1', '8'],
];
const files = {
  'lots.xlsx': xlsxOf({ sheets: { lots: sheetOf(lots) } }),
  'lots.csv': lots.map((cells) => cells.join()).join('\n'),
};
const itemId = '{ idOf: { table: items, key: [{ from: 物料 }] } }';
const owed = '{ lookup: { table: sums, by: [code], key: [{ from: code }], value: amount } }';
const plan = `
version: 3
name: opening
site: site
source: { kind: files, connection: env:OLD, sheets: { lots: { skip: 1, summaryRows: check } } }
target: { kind: postgres, connection: env:NEW }
loadOnly: true
chunk: { rows: 2 }
queries: [{ name: sums, from: debts, groupBy: [code], sum: [amount] }]
tables:
  - { name: items, from: items, to: item, columns: [{ to: id, value: { newId: [{ from: code }] } }, { to: owed, value: ${owed} }] }
  - name: stock
    from: lots
    to: lot
    columns:
      - { to: no, value: { from: 批号 } }
      - { to: item, value: ${itemId} }
      - { to: sold_as, value: ${itemId} }
      - { to: qty, value: { from: 数量 } }
verify: { level: L2 }
approvals: { load: change }`;

test.each(Object.entries(files))('%s', async (name, content) => {
  const url = await mkdtemp(join(tmpdir(), 'sheet-rows-'));
  onTestFinished(() => rm(url, { recursive: true }));
  await writeFile(join(url, 'items.csv'), 'code\nA\n');
  await writeFile(join(url, 'debts.csv'), 'code,amount\nA,1\nA,2\nZ,40\nZ,2\n');
  await writeFile(join(url, name), content);
  const target = await aPostgres(
    postgres,
    `CREATE TABLE item (id int PRIMARY KEY, owed int); CREATE TABLE lot (no text PRIMARY KEY, item int, sold_as int, qty int);
     COMMENT ON COLUMN lot.qty IS '数量'`,
  );
  const run = await draftedRun({ kind: 'files', url }, target, 'public', plan);
  const { jobs, of, job } = run.asking;
  const places = (...rows) => rows.map((row) => ({ place: { sheet: 'lots', row } }));

  const { tables } = await jobs.introspect({ database: run.plan.target, asTarget: true }, job);
  expect(tables.find((table) => table.name === 'lot').columns.at(-1).comment).toBe('数量');
  const preview = await jobs['preview-rows']({ plan: run.plan, table: 'stock' }, job);
  expect(preview).toMatchObject({ tried: 5, faulty: 3, rejected: places(6, 7, 8) });
  expect(preview.rows.map(([no, , , qty]) => `${no} ${qty}`)).toEqual(['L1 1', 'L2 2']);
  await expect(jobs['preview-rows']({ plan: run.plan, table: 'none' }, job)).rejects.toMatchObject({
    code: 'request.invalid',
  });
  expect(await target.sql("SELECT FROM pg_namespace WHERE nspname = 'perennial'")).toEqual([]);

  const findings = await run.step('probe');
  await run.copyRehearsal();
  const [, ...blockers] = await run.stepWith('checkLoad', { load: 'rehearsal-1' });
  expect(blockers.flatMap((text) => storedIn('zh-CN', text).split('\n'))).toEqual([
    expect.stringMatching(
      /^演练共读取表格 6 行，其中 2 行无法载入.*请更正表格，再在迁移页面选择“重新载入”。/,
    ),
    'lots 第 7 行无法载入：qty：该值不是整数。',
    'lots 第 8 行无法载入：表 lot 中已有相同键的行。',
  ]);
  await run.stepWith('endRehearsal', { load: 'rehearsal-1' });

  findings.push(...(await run.load()));
  expect(findings.filter((text) => text.includes('"X"'))).toEqual([
    expect.stringContaining('lots, row 6: "X" was not loaded from items'),
  ]);
  expect(findings).toContainEqual(expect.stringContaining('debts, row 4: Z: 42 belongs to no row'));
  const { rows } = await jobs['list-held']({ ...of, load: 'load', query: { limit: 9 } }, job);
  expect(rows).toMatchObject(places(7, 8));
  expect(Object.keys(rows[0].decoded).sort()).toEqual(['批号', '数量', '物料']);
});
