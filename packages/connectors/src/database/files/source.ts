import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { msg } from '@perennial/messages/message';
import type { ReadSpec, SourcePort } from '../ports.ts';
import { setupFault } from '../source-error.ts';
import type { FileTable } from './file-table.ts';
import { type FolderEntry, listFolder, workbook } from './folder.ts';
import { openFile } from './open-file.ts';
import { fileError, readTables } from './read-tables.ts';
import { offsetColumn } from './record-batch.ts';
import type { ReportOptions } from './report-table.ts';

export type FileSourceOptions = ReportOptions & {
  /** Holds a file for each table. */
  folder: string;
  /** Used if neither a byte order mark nor a `.columns` file gives the encoding. Defaults to UTF-8. */
  encoding?: Encoding;
};

const infoOf = (
  name: string,
  { columns, bytes, encoding, sheet, totalRows }: FileTable,
  usual: string,
): TableInfo => ({
  name,
  columns: columns.map((column) => ({
    name: column,
    type: 'text',
    kind: 'text',
    nullable: true,
    hasDefault: false,
    generated: false,
  })),
  primaryKey: [],
  uniques: [],
  foreignKeys: [],
  rows: -1,
  bytes,
  ...(sheet && { sheet }),
  ...(totalRows ? { totalRows } : {}),
  ...(encoding === usual ? {} : { encoding }),
});

/**
 * A folder as a database: each file is a table of text columns. Files have no key, so rows are read in file
 * order and chunked by position (`$offset`, which can be selected like a column).
 */
export const fileSource = async ({ folder, ...options }: FileSourceOptions): Promise<SourcePort> => {
  // Fail early if the folder is missing.
  await listFolder(folder);
  const opened = new Map<string, Promise<Map<string, FileTable>>>();
  const open = (entry: FolderEntry): Promise<Map<string, FileTable>> => {
    const { file } = entry;
    const there = opened.get(file);
    if (there !== undefined) return there;
    const asked = openFile(folder, entry, options).catch((error: unknown) => {
      opened.delete(file);
      throw fileError(file, error);
    });
    opened.set(file, asked);
    return asked;
  };
  const tableOf = async ({ table, key }: ReadSpec): Promise<FileTable> => {
    if (key.length > 1 || (key.length === 1 && key[0] !== offsetColumn))
      throw new Error(
        `${table} is a file and is read in the order of its rows; leave out the key or name ${offsetColumn}`,
      );
    const entries = await listFolder(folder);
    const entry =
      entries.find((one) => one.table === table) ??
      entries.find((one) => one.extension === workbook && table.startsWith(`${one.table}.`));
    if (entry === undefined) {
      const there = entries.slice(0, 20).map((e) => e.file);
      const dots = entries.length > there.length ? ', …' : '';
      throw setupFault(msg('source.noFile', { table, names: `${there.join(', ')}${dots}` }));
    }
    const tables = await open(entry);
    const found = tables.get(table);
    if (found === undefined)
      throw setupFault(msg('source.noSheet', { file: entry.file, table, names: [...tables.keys()] }));
    return found;
  };
  return {
    introspect: async () => {
      const tables: TableInfo[] = [];
      const usual = options.encoding ?? 'utf-8';
      for (const entry of await listFolder(folder)) {
        opened.delete(entry.file);
        for (const [name, table] of await open(entry)) tables.push(infoOf(name, table, usual));
      }
      return { engine: 'files', version: '', encoding: usual, tables };
    },
    ...readTables(tableOf),
    close: async () => undefined,
  };
};
