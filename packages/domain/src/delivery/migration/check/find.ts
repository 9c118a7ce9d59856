import { type Message, msg, type Text } from '@perennial/messages/message';
import { advice } from '../../../input/advice.ts';
import { suggest } from '../../../input/nearest.ts';
import type { ColumnInfo, SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { tableNamed } from '../schema-info/table-named.ts';
import type { Finding, FindingLevel } from './rules.ts';

export const finding = (
  level: FindingLevel,
  path: string,
  code: string,
  message: Text,
  remedy: Message,
): Finding => ({ level, path, code, ...advice(message, remedy) });

export const error = (path: string, code: string, message: Text, remedy: Message): Finding =>
  finding('error', path, code, message, remedy);

export const warning = (path: string, code: string, message: Text, remedy: Message): Finding =>
  finding('warning', path, code, message, remedy);

export const unmeasured = (what: Message, code: string): Finding =>
  warning('', 'unmeasured', what, msg('remedy.checkAgain', { code }));

export const tableOf = (schema: SchemaInfo, name: string): TableInfo | undefined =>
  tableNamed(schema.tables, name);

export const columnOf = (table: TableInfo, name: string): ColumnInfo | undefined =>
  table.columns.find((column) => column.name === name);

type Side = 'source' | 'target';

export const unknownTable = (side: Side, schema: SchemaInfo, name: string, path: string): Finding =>
  error(
    path,
    'unknown',
    msg('column.unknownTable', {
      side,
      name,
      hint: suggest(
        name,
        schema.tables.map((table) => table.name),
      ),
    }),
    msg('remedy.nameOrGrant'),
  );

export const unknownColumn = (
  side: Side,
  table: string,
  name: string,
  known: readonly string[],
  path: string,
): Finding =>
  error(
    path,
    'unknown',
    msg('column.unknown', { table, side, name, hint: suggest(name, known) }),
    msg('remedy.name'),
  );

/** Nothing can be written to it, not even by a copy. */
export const isComputed = ({ generated, numbered }: ColumnInfo): boolean => generated && numbered !== true;

/** Version 1 plans do not pair these columns by name. The checksums of their runs depend on that. */
export const isSkippedByVersion1 = ({ primaryKey }: TableInfo, column: ColumnInfo): boolean =>
  isComputed(column) || (column.generated && !primaryKey.includes(column.name));

export const sameSet = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((name) => b.includes(name));

/** The primary key, if any, and all unique keys. */
export const uniqueKeys = (table: TableInfo): string[][] =>
  table.primaryKey.length > 0 ? [table.primaryKey, ...table.uniques] : table.uniques;
