/** Which sequence of the target continues which sequence of the source. */
import type { Plan } from '../plan/rules.ts';
import type { DatabaseObject, SchemaInfo } from '../schema-info/rules.ts';

export type ColumnRef = { table: string; column: string };

/** `column`: the source column that links them; absent for a sequence that the plan lists by name. */
export type SequencePair = { from: DatabaseObject; to: DatabaseObject; column?: ColumnRef };

export const columnKey = ({ table, column }: ColumnRef): string => `${table}\0${column}`;

export const sequencesOf = ({ objects = [] }: SchemaInfo): DatabaseObject[] =>
  objects.filter(({ kind }) => kind === 'sequence');

/** Only a column that is copied unchanged holds the same numbers on both sides. */
export const copiedColumns = ({ tables }: Pick<Plan, 'tables'>): { source: ColumnRef; target: ColumnRef }[] =>
  tables.flatMap(({ from, to, columns }) =>
    columns.flatMap(({ to: column, value }) =>
      'from' in value ? [{ source: { table: from, column: value.from }, target: { table: to, column } }] : [],
    ),
  );

const byColumn = (schema: SchemaInfo) =>
  Map.groupBy(
    sequencesOf(schema).flatMap((sequence) =>
      (sequence.columns ?? []).map((column) => ({ sequence, column })),
    ),
    ({ column }) => columnKey(column),
  );

/** `plan` is expanded. Each pair is listed once. A column with several sequences links none: they need their names. */
export const sequencePairs = (
  plan: Pick<Plan, 'tables' | 'sequences' | 'targetSequences'>,
  source: SchemaInfo,
  target: SchemaInfo,
): SequencePair[] => {
  const [inSource, inTarget] = [byColumn(source), byColumn(target)];
  const byName = [source, target].map((side) => new Map(sequencesOf(side).map((one) => [one.name, one])));
  const named = new Map(plan.targetSequences?.map((one) => [columnKey(one), byName[1]?.get(one.name)]));
  const linked = copiedColumns(plan).flatMap(({ source: column, target: into }): SequencePair[] => {
    const [from, otherFrom] = inSource.get(columnKey(column)) ?? [];
    const [to, otherTo] = inTarget.get(columnKey(into)) ?? [];
    const free = named.get(columnKey(into));
    if (from && free && !to && free.step === from.sequence.step)
      return [{ from: from.sequence, to: free, column }];
    return from && to && !otherFrom && !otherTo ? [{ from: from.sequence, to: to.sequence, column }] : [];
  });
  const listed = (plan.sequences ?? []).flatMap((name): SequencePair[] => {
    const [from, to] = byName.map((side) => side.get(name));
    return from && to ? [{ from, to }] : [];
  });
  return [
    ...new Map([...linked, ...listed].map((pair) => [`${pair.from.name}\0${pair.to.name}`, pair])).values(),
  ];
};
