/** What a run does not migrate, as the approval statement and the report list it. */
import { exclusionKinds, type Plan } from '../plan/rules.ts';
import { type DatabaseObject, objectKinds } from '../schema-info/rules.ts';
import type { Measured, ReportScope } from './rules.ts';

const nameOf = ({ name, tables: [table] }: DatabaseObject): string =>
  table === undefined ? name : `${table}.${name}`;

/** The most recent measurement of a part, whichever load it is of. */
export const newest = (measured: readonly Measured[], part: Measured['part']): Measured | undefined =>
  measured
    .filter((one) => one.part === part)
    .sort((a, b) => a.at - b.at)
    .at(-1);

/** Undefined for a run that began before the source was accounted for. */
export const scopeOf = (plan: Plan, measured: readonly Measured[]): ReportScope | undefined => {
  const { notCarried: objects, coverage } = measured.findLast(({ part }) => part === 'scope') ?? {};
  if (objects === undefined) return undefined;
  const { accounting } = newest(measured, 'accounting') ?? {};
  // Earlier releases asked for the tables of a query to be excluded.
  const derived = new Set(accounting?.rows.map(({ table }) => table));
  const excluded = (plan.exclude ?? []).flatMap(
    ({ reason, largeObjects, ...lists }): ReportScope['excluded'] => [
      ...exclusionKinds.flatMap((kind) => {
        const names = (lists[kind] ?? []).filter((name) => kind !== 'tables' || !derived.has(name));
        return names.length > 0 ? [{ kind, names, reason }] : [];
      }),
      ...(largeObjects ? [{ kind: 'largeObjects' as const, names: [], reason }] : []),
    ],
  );
  // A sealed report is recomputed with the wording that it was signed with.
  const leftOutBy = (where: string): string => (accounting ? `(${where}) IS NOT TRUE` : `NOT (${where})`);
  const filtered = plan.tables.flatMap(({ from, where }): ReportScope['excluded'] =>
    where === undefined ? [] : [{ kind: 'rows', names: [from], reason: leftOutBy(where) }],
  );
  return {
    excluded: [...excluded, ...filtered],
    notCarried: objectKinds
      .map((kind) => ({ kind, names: objects.filter((one) => one.kind === kind).map(nameOf) }))
      .filter(({ names }) => names.length > 0),
    ...(coverage && {
      coverage: {
        ...coverage,
        limits: [...(accounting?.limits ?? []), ...coverage.limits],
        notices: [...(newest(measured, 'paths')?.checked?.notices ?? []), ...coverage.notices],
      },
    }),
  };
};
