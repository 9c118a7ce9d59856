/** In which order tables can be loaded so that no row comes before the one it refers to. */
import type { Plan, TablePlan } from '../plan/rules.ts';
import type { ForeignKey, SchemaInfo, TableInfo } from '../schema-info/rules.ts';

export type Order = {
  /** Names of table plans, those of one wave independent of each other. */
  waves: string[][];
  /** The first cycle of foreign keys, with its first name again at the end. */
  cycle?: string[];
  /** Foreign keys that have to be absent while rows are written, to break all cycles; `of` is their table. */
  suspended: (ForeignKey & { of: string })[];
};

type Writes = { table: string; columns: ReadonlySet<string> };

const writesOf = (plan: TablePlan): Writes[] => [
  { table: plan.to, columns: new Set(plan.columns.map((column) => column.to)) },
  ...(plan.splits ?? []).map((split) => ({
    table: split.into,
    columns: new Set(split.columns.map((column) => column.to)),
  })),
];

/** Foreign keys to tables that this plan does not write itself. One whose columns are all left out refers to nothing. */
const keysOf = (plan: TablePlan, tables: ReadonlyMap<string, TableInfo>): Order['suspended'] => {
  const own = writesOf(plan);
  const written = new Set(own.map((one) => one.table));
  return own.flatMap(({ table, columns }) =>
    (tables.get(table)?.foreignKeys ?? [])
      .filter((key) => !written.has(key.table) && key.columns.some((name) => columns.has(name)))
      .map((key) => ({ ...key, of: table })),
  );
};

/** Without `key`: `parent` writes the same table and comes earlier in the plan. */
type Edge = { key?: Order['suspended'][number]; parent: string };

/** Every table that is left has a parent among them, so following parents ends in a cycle. */
const cycleIn = (left: ReadonlyMap<string, readonly Edge[]>): string[] => {
  const seen: string[] = [];
  let name = left.keys().next().value;
  while (name !== undefined && !seen.includes(name)) {
    seen.push(name);
    name = left.get(name)?.find(({ parent }) => left.has(parent))?.parent;
  }
  return name === undefined ? seen : [...seen.slice(seen.indexOf(name)), name];
};

/** A cycle is broken at the table that comes first in the plan. */
export const orderOf = (plan: Pick<Plan, 'tables'>, target: SchemaInfo): Order => {
  const tables = new Map(target.tables.map((table) => [table.name, table]));
  const writers = new Map<string, string[]>();
  for (const table of plan.tables)
    for (const { table: name } of writesOf(table))
      writers.set(name, [...(writers.get(name) ?? []), table.name]);
  const earlierWriters = ({ name, to }: TablePlan): Edge[] => {
    const all = writers.get(to) ?? [];
    return all.slice(0, all.indexOf(name)).map((parent) => ({ parent }));
  };
  const left = new Map(
    plan.tables.map((table): [string, Edge[]] => [
      table.name,
      [
        ...keysOf(table, tables).flatMap((key) =>
          (writers.get(key.table) ?? []).map((parent) => ({ key, parent })),
        ),
        ...earlierWriters(table),
      ],
    ]),
  );
  const order: Order = { waves: [], suspended: [] };
  while (left.size > 0) {
    const ready = [...left].filter(([, edges]) => !edges.some(({ parent }) => left.has(parent)));
    for (const [name] of ready) left.delete(name);
    if (ready.length > 0) {
      order.waves.push(ready.map(([name]) => name));
      continue;
    }
    const cycle = cycleIn(left);
    order.cycle ??= cycle;
    const first = [...left.keys()].find((name) => cycle.includes(name)) ?? '';
    const edges = left.get(first) ?? [];
    const broken = edges
      .filter(({ parent }) => parent === cycle[cycle.indexOf(first) + 1])
      .map(({ key }) => key);
    order.suspended.push(...broken.filter((key) => key !== undefined));
    left.set(
      first,
      edges.filter(({ key }) => !broken.includes(key)),
    );
  }
  return order;
};

/** Names of the plan's tables by level of foreign keys, in the plan's order within a level. */
export const waves = (plan: Pick<Plan, 'tables'>, target: SchemaInfo): string[][] =>
  orderOf(plan, target).waves;
