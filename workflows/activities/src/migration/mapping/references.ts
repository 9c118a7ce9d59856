import type { Reference } from '@perennial/connectors/database/delivery/port';
import { newIdOf } from '@perennial/domain/migration/expression/ids';
import type { ColumnPlan, Plan, TablePlan } from '@perennial/domain/migration/plan/rules';

const referencesOf = (plan: Plan, child: string, columns: readonly ColumnPlan[]): Reference[] =>
  columns.flatMap(({ to, value }) => {
    if ('targetLookup' in value) {
      const { table, value: column } = value.targetLookup;
      return { child, columns: [to], table, references: [column] };
    }
    const parent = 'idOf' in value ? plan.tables.find(({ name }) => name === value.idOf.table) : undefined;
    const id = parent && newIdOf(parent);
    return parent && id ? { child, columns: [to], table: parent.to, references: [id.column] } : [];
  });

/** The references that an entry's `idOf` and `targetLookup` reveal in one of its target tables. */
export const mappedReferences = (plan: Plan, entry: TablePlan, table: string): Reference[] =>
  [{ into: entry.to, columns: entry.columns }, ...(entry.splits ?? [])].flatMap(({ into, columns }) =>
    into === table ? referencesOf(plan, table, columns) : [],
  );
