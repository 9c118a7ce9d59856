/** The tables of a .bacpac file, with their columns, constraints and data parts. */
import { unescape as percentDecode } from 'node:querystring';
import { text } from 'node:stream/consumers';
import type { ForeignKey } from '@perennial/domain/delivery/migration/schema-info/rules';
import { tableName } from '@perennial/domain/delivery/migration/schema-info/table-name';
import { msg } from '@perennial/messages/message';
import { setupFault } from '../source-error.ts';
import { listParts, type Part, readPart } from './archive.ts';
import { type Element, lastName, nameParts, readElements, relatedTo } from './elements.ts';
import { type DeclaredType, type StoredType, storedType } from './types.ts';

export type Column = {
  name: string;
  declared: DeclaredType;
  stored: StoredType | undefined;
  properties: Element['properties'];
  /** Transact-SQL. */
  default: string | undefined;
};

export type Table = {
  /** Without its schema if that is `dbo`. */
  name: string;
  /** In the order in which rows store them. */
  columns: Column[];
  /** The export holds no values of computed columns. */
  computed: Element[];
  isVersioned: boolean;
  /** Its constraints and indexes. */
  members: Element[];
  parts: Part[];
};

export type Model = {
  version: string;
  collation: string;
  /** The number of rows in all tables, as the export recorded it. */
  rowTotal: number | undefined;
  tables: Table[];
  /** Everything that is not a table, and not a member of one. */
  others: Element[];
};

export const defaultSchema = 'dbo';
const maxOriginBytes = 10_000_000;

export const objectName = (element: Element | undefined): string => {
  const [schema = '', table] = nameParts(element?.name ?? '');
  return table === undefined ? schema : tableName(defaultSchema, { schema, table });
};

export const membersOf = ({ members }: Table, type: string): Element[] =>
  members.filter((member) => member.type === type);

export const keyColumns = (key: Element | undefined): string[] =>
  (key?.related.ColumnSpecifications ?? []).map((column) => lastName(relatedTo(column, 'Column')));

export const foreignKeyOf = (key: Element): ForeignKey => ({
  columns: (key.related.Columns ?? []).map(lastName),
  table: objectName(relatedTo(key, 'ForeignTable')),
  references: (key.related.ForeignColumns ?? []).map(lastName),
});

const numberOf = (value: string | undefined): number | undefined => {
  if (value === undefined) return undefined;
  if (!/^\d{1,15}$/.test(value)) throw new Error(`${JSON.stringify(value.slice(0, 40))} is not a number`);
  return Number(value);
};

const declaredType = (column: Element, aliases: ReadonlyMap<string, Element>): DeclaredType => {
  const own = relatedTo(column, 'TypeSpecifier');
  const specifier = aliases.get(relatedTo(own, 'Type')?.name ?? '') ?? own;
  const { IsMax, Length = '1', Precision, Scale } = specifier?.properties ?? {};
  return {
    name: lastName(relatedTo(specifier, 'Type')).toLowerCase() || column.type,
    nullable: column.properties.IsNullable !== 'False',
    length: IsMax === 'True' ? undefined : numberOf(Length) || 1,
    precision: numberOf(Precision),
    scale: numberOf(Scale),
  };
};

const columnOf = (
  column: Element,
  members: readonly Element[],
  aliases: ReadonlyMap<string, Element>,
): Column => {
  const isEncrypted = relatedTo(column, 'ColumnEncryptionKey') !== undefined;
  const declared = { ...declaredType(column, aliases), ...(isEncrypted && { name: 'Always Encrypted' }) };
  const constraint = members.find((member) => relatedTo(member, 'ForColumn')?.name === column.name);
  return {
    name: lastName(column),
    declared,
    stored: storedType(declared),
    properties: column.properties,
    default: constraint?.properties.DefaultExpressionScript,
  };
};

const ownerOf = (element: Element): string | undefined =>
  (relatedTo(element, 'DefiningTable') ?? relatedTo(element, 'IndexedObject'))?.name;

const isComputed = ({ type }: Element): boolean => type === 'SqlComputedColumn';

const tablesOf = (elements: readonly Element[], parts: readonly Part[]): Table[] => {
  const byType = Map.groupBy(elements, ({ type }) => type);
  const byOwner = Map.groupBy(elements, ownerOf);
  const aliases = new Map(byType.get('SqlUserDefinedDataType')?.map((alias) => [alias.name, alias]));
  const folders = Map.groupBy(
    parts.filter(({ name }) => /^Data\/.*\.bcp$/i.test(name)),
    ({ name }) => percentDecode(name.slice('Data/'.length, name.lastIndexOf('/'))),
  );
  const tables = (byType.get('SqlTable') ?? []).map((table): Table => {
    const [columns, members] = [table.related.Columns ?? [], byOwner.get(table.name) ?? []];
    const folder = nameParts(table.name).join('.');
    const own = folders.get(folder) ?? [];
    folders.delete(folder);
    return {
      name: objectName(table),
      columns: columns.filter((one) => !isComputed(one)).map((one) => columnOf(one, members, aliases)),
      computed: columns.filter(isComputed),
      isVersioned: relatedTo(table, 'TemporalSystemVersioningHistoryTable') !== undefined,
      members,
      parts: own,
    };
  });
  const [folder] = folders.keys();
  if (folder !== undefined) throw setupFault(msg('bacpac.unknownData', { folder }));
  return tables;
};

export const readModel = async (path: string): Promise<Model> => {
  const parts = await listParts(path);
  const [model, origin] = ['model.xml', 'Origin.xml'].map((name) => parts.find((part) => part.name === name));
  if (!model || !origin) throw new Error('model.xml or Origin.xml is missing');
  if (origin.size > maxOriginBytes) throw new Error('Origin.xml is larger than 10 MB');
  const facts = await text(readPart(origin));
  if (!/<ContainsExportedData>\s*true/i.test(facts)) throw setupFault(msg('bacpac.noData'));
  const format = /StreamName="Data">\s*(\d+)/.exec(facts)?.[1];
  if (format !== '2') throw new Error(`its data has format ${format ?? 1}, and only format 2 is supported`);
  const elements = await readElements(model);
  return {
    version: /<ServerVersion>([^\r\n<]{0,200})/.exec(facts)?.[1]?.trim() ?? '',
    collation: elements.find(({ type }) => type === 'SqlDatabaseOptions')?.properties.Collation ?? '',
    rowTotal: numberOf(/<TableRowCountTotalTag>\s*(\d+)/.exec(facts)?.[1]),
    tables: tablesOf(elements, parts),
    others: elements.filter((element) => element.type !== 'SqlTable' && ownerOf(element) === undefined),
  };
};
