/** The references between target tables that a mapping reveals, whether or not the target has foreign keys. */
import type { Reference } from '@perennial/connectors/database/delivery/port';
import { newIdOf } from '@perennial/domain/delivery/migration/expression/ids';
import type {
  ColumnPlan,
  Expression,
  Plan,
  TablePlan,
} from '@perennial/domain/delivery/migration/plan/rules';

/** An entry's columns and those of its splits, each with its target table. */
const columnsOf = ({ to, columns, splits = [] }: TablePlan): (ColumnPlan & { into: string })[] =>
  [{ into: to, columns }, ...splits].flatMap(({ into, columns }) => columns.map((one) => ({ ...one, into })));

/** A column that `idOf` fills. `name` identifies it within its entry, and `id` is the parent's column. */
export type Link = {
  child: TablePlan;
  parent: TablePlan;
  into: string;
  to: string;
  name: string;
  id: string;
  key: Expression[];
};

export const linksOf = ({ tables }: Plan, child: TablePlan): Link[] =>
  columnsOf(child).flatMap(({ into, to, value }) => {
    if (!('idOf' in value)) return [];
    const parent = tables.find(({ name }) => name === value.idOf.table);
    const id = parent && newIdOf(parent)?.column;
    const name = into === child.to ? to : `${into}.${to}`;
    return parent && id ? { child, parent, into, to, name, id, key: value.idOf.key } : [];
  });

/** The references that an entry's `idOf` and `targetLookup` reveal in one of its target tables. */
export const mappedReferences = (plan: Plan, entry: TablePlan, table: string): Reference[] => {
  const toLoaded = linksOf(plan, entry).map(
    ({ into, to, parent, id }): Reference => ({
      child: into,
      columns: [to],
      table: parent.to,
      references: [id],
    }),
  );
  const toExisting = columnsOf(entry).flatMap(({ into, to, value }): Reference | [] =>
    'targetLookup' in value
      ? {
          child: into,
          columns: [to],
          table: value.targetLookup.table,
          references: [value.targetLookup.value],
        }
      : [],
  );
  return [...toLoaded, ...toExisting].filter(({ child }) => child === table);
};
