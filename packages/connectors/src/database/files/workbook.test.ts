import { findingsOf, listSource } from '@perennial/domain/delivery/migration/coverage/list';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { aPlan } from '@perennial/domain/delivery/migration/testing/a-migration';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { SourcePort } from '../ports.ts';
import { FileWorld } from '../testing/file-world.ts';
import { readAll, readInChunks } from '../testing/source-contract.ts';
import { fileSource } from './source.ts';

describe('a folder of workbooks', () => {
  let world: FileWorld;
  let source: SourcePort;
  beforeAll(async () => {
    world = await FileWorld.start();
    source = await fileSource({ folder: world.folder, encoding: 'gbk' });
  });
  afterAll(() => world.stop());
  const spec = (table: string, columns: string[]) => ({ table, columns, key: ['$offset'] });

  test('a workbook of one sheet is a table, one of several is a table for each sheet', async () => {
    await world.put(
      'item.xlsx',
      xlsxOf({
        sheets: {
          Sheet1: sheetOf([
            ['id', ' 名称 '],
            ['1', '无菌包'],
          ]),
          Sheet2: '',
        },
      }),
    );
    await world.put(
      'both.xlsx',
      xlsxOf({ sheets: { A: sheetOf([['id']]), 'B.1': sheetOf([['x'], ['7']]) } }),
    );
    const { tables } = await source.introspect();
    expect(tables.map((t) => [t.name, t.columns.map((c) => c.name)])).toEqual([
      ['both.A', ['id']],
      ['both.B.1', ['x']],
      ['item', ['id', '名称']],
    ]);
    expect(await readAll(source, spec('item', ['$offset', '名称']), {})).toEqual([['2', '无菌包']]);
    expect(await readAll(source, spec('both.B.1', ['x']), {})).toEqual([['7']]);
    expect(await source.upperBound(spec('both.A', []))).toBeUndefined();
    await expect(source.count(spec('both.C', []))).rejects.toThrow(
      'The file both.xlsx has no table "both.C". Available: both.A, both.B.1',
    );
  });

  test('it is read in chunks of any size; a row with an error or with a cell too many is flagged', async () => {
    const rows = Array.from({ length: 2_500 }, (_, i) => [`${i}`, i % 3 === 0 ? null : `n${i}`]);
    const broken =
      '<row r="3000"><c r="A3000" t="e"><v>#DIV/0!</v></c></row><row r="3001"><c r="D3001"><v>1</v></c></row>';
    await world.put('many.xlsx', xlsxOf({ sheets: { s: sheetOf([['id', 'name'], ...rows]) + broken } }));
    const many = spec('many', ['id', 'name']);
    expect(await source.count(many)).toBe(2_502n);
    const read = await readInChunks(source, many, 400);
    expect(read.chunks).toBe(7);
    expect(read.rows.slice(0, -2)).toEqual(rows);
    const faults: unknown[] = [];
    for await (const batch of source.read(many, {}, new AbortController().signal))
      for (let i = 0; i < batch.length; i++)
        if (batch.fault?.(i)) faults.push([batch.fault(i), Buffer.from(batch.raw(i)).toString()]);
    expect(faults).toEqual([
      [
        {
          rule: 'file.cell',
          message: 'A cell holds an error: A3000 holds #DIV/0!',
          messageCode: 'row.errorCell',
          messageParams: { detail: 'A3000 holds #DIV/0!' },
        },
        '["#DIV/0!"]',
      ],
      [
        {
          rule: 'file.fields',
          message: 'The row has 4 cells, but at most 2 were expected.',
          messageCode: 'row.cellCount',
          messageParams: { used: 4, width: 2 },
        },
        '[null,null,null,"1"]',
      ],
    ]);
  });

  test('nothing is dropped or rounded: hidden sheets and rows, totals, extra columns, unreadable workbooks', async () => {
    const rows = `${sheetOf([['price', '备注']])}<row r="2" hidden="1"><c r="A2" s="1"><v>12.3456789</v></c></row><row r="3"><c r="A3" t="str"><v>合计</v></c></row>`;
    const styles = '<cellXfs><xf numFmtId="0"/><xf numFmtId="2"/></cellXfs>';
    await world.put(
      'stock.xlsx',
      xlsxOf({ sheets: { old: sheetOf([['id']]), now: rows }, hidden: ['old'], styles }),
    );
    await world.put('stock.xls', Uint8Array.of(0xd0));
    await world.put('stock-2019.xls', Uint8Array.of(0xd0));
    const schema = await source.introspect();
    const tables = schema.tables.filter(({ name }) => name.startsWith('stock'));
    expect(tables.map((t) => [t.name, t.columns.map((c) => c.name)])).toEqual([
      ['stock-2019', []],
      ['stock.old', ['id']],
      ['stock.now', ['price', '备注']],
    ]);
    expect(await readAll(source, spec('stock.now', ['price']), {})).toEqual([['12.3456789'], ['合计']]);
    const plan: Plan = {
      ...aPlan(),
      source: { kind: 'files', connection: 'env:FOLDER' },
      tables: [
        {
          name: 'stock',
          from: 'stock.now',
          to: 'stock',
          columns: [{ to: 'price', value: { from: 'price' } }],
        },
      ],
    };
    const items = listSource(plan, { ...schema, tables }, schema);
    expect(findingsOf(items).map(({ message }) => message)).toEqual(
      ['stock-2019', 'stock.old', '备注'].map((name) => expect.stringContaining(name)),
    );
    await expect(source.count(spec('stock-2019', []))).rejects.toThrow('Save it as .xlsx or .csv');
  });

  test('a workbook that is replaced is read again', async () => {
    for (const id of ['1', '22']) {
      await world.put('again.xlsx', xlsxOf({ sheets: { s: sheetOf([['id'], [id]]) } }));
      expect(await readAll(await fileSource({ folder: world.folder }), spec('again', ['id']), {})).toEqual([
        [id],
      ]);
    }
  });
});
