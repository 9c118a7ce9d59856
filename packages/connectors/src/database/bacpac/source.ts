import { msg } from '@perennial/messages/message';
import { readTables } from '../files/read-tables.ts';
import type { ReadSpec, SourcePort } from '../ports.ts';
import { setupFault } from '../source-error.ts';
import { sizeOf } from './archive.ts';
import { tableInfo } from './describe.ts';
import { featuresOf, objectsOf } from './inventory.ts';
import { openBacpac } from './open.ts';
import { tableRows } from './rows.ts';
import { bacpacSequences } from './sequences.ts';

/** `init` and `validate` are interactive. A larger export is checked when a run first reads it. */
const checkedAtOnceBytes = 200_000_000;
const assumedFieldBytes = 12;

/** A SQL Server export as a database. Rows come in the file's order, and ranges are positions in it. */
export const bacpacSource = async (path: string): Promise<SourcePort> => {
  const bacpac = await openBacpac(path);
  const { tables, version, counts } = bacpac;
  const tableOf = async ({ table }: ReadSpec) => {
    const found = tables.find(({ name }) => name === table);
    if (!found) throw setupFault(msg('bacpac.noTable', { table }));
    return tableRows(found);
  };
  const reading = readTables(tableOf);
  return {
    ...reading,
    introspect: async (only) => {
      const isSmall = sizeOf(tables.flatMap(({ parts }) => parts)) <= checkedAtOnceBytes;
      const exact = isSmall ? await counts() : undefined;
      return {
        engine: 'bacpac',
        version,
        encoding: 'utf-8',
        tables: tables.map((table) => {
          const estimate = Math.ceil(sizeOf(table.parts) / assumedFieldBytes / (table.columns.length || 1));
          return tableInfo(table, exact?.get(table.name) ?? estimate);
        }),
        ...(!only && { objects: objectsOf(bacpac), features: featuresOf(bacpac) }),
      };
    },
    upperBound: async (spec) => {
      await counts();
      return reading.upperBound(spec);
    },
    count: async (spec) => BigInt((await counts()).get(spec.table) ?? (await reading.count(spec))),
    collationOf: async (table, column) =>
      tables.find(({ name }) => name === table)?.columns.find(({ name }) => name === column)?.properties
        .Collation ?? bacpac.collation,
    sequences: bacpacSequences(bacpac),
    close: async () => undefined,
  };
};
