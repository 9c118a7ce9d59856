/** Turns a schema definition into the scripts and notes of a plan. */
import { explained } from '../message.ts';
import { sqlName, sqlText } from './names.ts';
import {
  type ColumnDefinition,
  type CreateTarget,
  noteKinds,
  type SchemaDefinition,
  type TableDefinition,
} from './rules.ts';

const columnSql = (column: ColumnDefinition): string =>
  [
    sqlName(column.name),
    column.type,
    column.collation && `COLLATE ${column.collation}`,
    column.notNull && 'NOT NULL',
    column.default && `DEFAULT ${column.default}`,
    column.generated && `GENERATED ALWAYS AS (${column.generated}) STORED`,
    column.identity,
  ]
    .filter(Boolean)
    .join(' ');

export const createTableSql = (table: TableDefinition): string => {
  const { sql, columns, key, checks, partitionOf, partitionBy } = table;
  const lines = [...columns.map(columnSql), ...(key ? [key] : []), ...checks];
  const body = partitionOf ? `PARTITION OF ${partitionOf}` : `(\n  ${lines.join(',\n  ')}\n)`;
  return `CREATE TABLE ${sql} ${body}${partitionBy ? ` PARTITION BY ${partitionBy}` : ''}`;
};

const commentsOf = ({ sql, comment, columns }: TableDefinition): string[] => [
  ...(comment ? [`COMMENT ON TABLE ${sql} IS ${sqlText(comment)}`] : []),
  ...columns.flatMap(({ name, comment: text }) =>
    text ? [`COMMENT ON COLUMN ${sql}.${sqlName(name)} IS ${sqlText(text)}`] : [],
  ),
];

const script = (...paragraphs: readonly (readonly string[])[]): string =>
  paragraphs
    .filter((statements) => statements.length > 0)
    .map((statements) => statements.map((statement) => `${statement};\n`).join(''))
    .join('\n');

export const renderTarget = ({ prelude, tables, notes }: SchemaDefinition): CreateTarget => {
  const byKind = Map.groupBy(notes, ({ kind }) => kind);
  const sentences = noteKinds.flatMap((kind) => {
    const objects = byKind.get(kind)?.map(({ object }) => object);
    return objects ? [explained(`target.note.${kind}`, { objects: objects.join(', ') }).message] : [];
  });
  const afterLoad = script(
    tables.flatMap(({ indexes }) => indexes),
    tables.flatMap(({ foreignKeys }) => foreignKeys.map(({ statement }) => statement)),
  );
  const atCutover = script(tables.flatMap((table) => table.atCutover));
  return {
    ...(sentences.length > 0 && { notes: sentences }),
    beforeLoad: script(
      prelude,
      ...tables.map((table) => [createTableSql(table), ...table.setup, ...commentsOf(table)]),
    ),
    ...(afterLoad !== '' && { afterLoad }),
    ...(atCutover !== '' && { atCutover }),
  };
};
