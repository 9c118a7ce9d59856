/** Each parser that reads users' files, called as the product calls it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readMail } from '@perennial/channels/email/read';
import { bacpacSource } from '@perennial/connectors/database/bacpac/source';
import { fileSource } from '@perennial/connectors/database/files/source';
import type { SourcePort } from '@perennial/connectors/database/ports';
import { traceQuery } from '@perennial/domain/delivery/migration/query/trace';
import { readResultFile } from '@perennial/features/delivery/upgrade/results/read';
import { openSheets } from '@perennial/tabular/read-sheets';
import { tableOf } from '@perennial/tabular/read-table';

type Target = (bytes: Uint8Array) => unknown;

const importSheet: Target = async (bytes) => {
  const headings = { name: ['客户名称'], from: ['开始日期'], fee: ['年费'] };
  const options = { headings, dateColumns: ['from'], amountColumns: ['fee'], maxRows: 50_000 };
  for (const { grid } of (await openSheets(bytes, options)).sheets) await tableOf(grid, options);
};

const migrate =
  (name: string, open: (folder: string) => Promise<SourcePort>): Target =>
  async (bytes) => {
    const folder = mkdtempSync(join(tmpdir(), 'parsers-'));
    try {
      writeFileSync(join(folder, name), bytes);
      const source = await open(folder);
      for (const { name: table, columns } of (await source.introspect()).tables) {
        const spec = {
          table,
          columns: columns.filter(({ generated }) => !generated).map((one) => one.name),
          key: [],
        };
        for await (const batch of source.read(spec, {}, new AbortController().signal))
          batch.each(() => undefined);
      }
    } finally {
      rmSync(folder, { recursive: true });
    }
  };

const drafted = (folder: string) => fileSource({ folder, drafting: true });

const table = (name: string, ...columns: string[]) => ({
  name,
  columns: columns.map((column) => ({ name: column, type: 'int', kind: 'integer' })),
  primaryKey: columns.slice(0, 1),
  uniques: [],
  foreignKeys: [],
});

/** A plan's query has at most 20,000 characters. */
const traceSql: Target = (bytes) => {
  const tables = [table('invoice', 'id', 'buyer', 'amount'), table('buyer', 'id', 'name')];
  for (const engine of ['mysql', 'postgres'])
    traceQuery(Buffer.from(bytes).toString().slice(0, 20_000), { engine, tables });
};

export const targets = {
  'Excel in an import': importSheet,
  'CSV in an import': importSheet,
  'Excel in a migration': migrate('t.xlsx', drafted),
  'CSV in a migration': migrate('t.csv', drafted),
  'a .bacpac file': migrate('t.bacpac', bacpacSource),
  'a query result': (bytes) => readResultFile({ bytes, name: 'stock.rpt' }),
  'a mail': (bytes) => readMail(bytes, ['support@vendor.example']),
  'SQL': traceSql,
} satisfies Record<string, Target>;
