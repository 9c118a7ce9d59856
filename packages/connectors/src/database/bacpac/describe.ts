/** A .bacpac file's model in the form that plans are drafted from and checked against. */
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { sizeOf } from './archive.ts';
import type { Element } from './elements.ts';
import { foreignKeyOf, keyColumns, membersOf, type Table } from './model.ts';

export const isDisabled = ({ properties }: Element): boolean => properties.IsDisabled === 'True';

export const isUnique = ({ type, properties }: Element): boolean =>
  type === 'SqlUniqueConstraint' || properties.IsUnique === 'True';

export const tableInfo = (table: Table, rows: number): TableInfo => {
  const isStored = (key: readonly string[]): boolean =>
    key.every((name) => table.columns.some((column) => column.name === name));
  return {
    name: table.name,
    columns: table.columns.map((column) => ({
      name: column.name,
      ...(column.stored?.info ?? { type: column.declared.name, kind: 'other' }),
      nullable: column.declared.nullable,
      hasDefault: column.default !== undefined || column.properties.IsIdentity === 'True',
      generated: false,
    })),
    primaryKey: membersOf(table, 'SqlPrimaryKeyConstraint').map(keyColumns).find(isStored) ?? [],
    uniques: table.members
      .filter((key) => isUnique(key) && !isDisabled(key) && !key.properties.FilterPredicate)
      .map(keyColumns)
      .filter(isStored),
    foreignKeys: membersOf(table, 'SqlForeignKeyConstraint')
      .filter((key) => !isDisabled(key))
      .map(foreignKeyOf)
      .filter(({ columns }) => isStored(columns)),
    rows,
    bytes: sizeOf(table.parts),
  };
};
