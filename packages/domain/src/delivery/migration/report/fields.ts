import { tableOf } from '../check/find.ts';
import { tablesWritten } from '../check/reads.ts';
import { expandPlan } from '../plan/expand.ts';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import type { TableFields, TypedColumn } from './rules.ts';

const typed = (schema: SchemaInfo, table: string, prefix = ''): TypedColumn[] =>
  (tableOf(schema, table)?.columns ?? []).map(({ name, type, nullable }) => [prefix + name, type, !nullable]);

/** Records the columns of both sides, so that the field mapping can be exported once the databases are gone. */
export const fieldsOf = (written: Plan, source: SchemaInfo, target: SchemaInfo): TableFields[] =>
  expandPlan(written, source, target).tables.map((table, i) => ({
    name: table.name,
    paired: table.columns
      .slice(written.tables[i]?.columns.length)
      .map((column) => (column.rules ? column : column.to)),
    source: [
      ...typed(source, table.from),
      ...(table.merge ?? []).flatMap((one) => typed(source, one.table, `${one.table}.`)),
    ],
    targets: tablesWritten(table).map((name) => typed(target, name)),
  }));
