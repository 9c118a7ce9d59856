/** Drafts the application's role and its grants in the target. */
import type { Application, TablePlan } from '../plan/rules.ts';
import type { SchemaInfo, TablePrivilege } from '../schema-info/rules.ts';

const readWrite: TablePrivilege[] = ['select', 'insert', 'update', 'delete'];

const privilegesOf = ({ grants = [] }: SchemaInfo, role: string): Map<string, TablePrivilege[]> =>
  new Map(
    grants
      .filter((grant) => grant.role === role)
      .flatMap(({ tables, privileges }) => tables.map((table) => [table, privileges])),
  );

/** Of the roles that the target has too, the one that inserts into most tables of the source. */
const likelyRole = (source: SchemaInfo, { roles = [] }: SchemaInfo): string | undefined =>
  roles
    .map((role) => {
      const written = [...privilegesOf(source, role).values()].filter((held) => held.includes('insert'));
      return { role, tables: written.length, privileges: written.flat().length };
    })
    .filter(({ tables }) => tables > 0)
    // An application has fewer privileges than the owner.
    .toSorted((a, b) => b.tables - a.tables || a.privileges - b.privileges)[0]?.role;

/** The role keeps what it has in the target or else in the source. A role that has nothing in either may read and write. */
export const draftApplication = (
  tables: readonly TablePlan[],
  { source, target }: { source: SchemaInfo; target: SchemaInfo },
  role = likelyRole(source, target),
): Application | undefined => {
  if (role === undefined) return undefined;
  const [inSource, inTarget] = [privilegesOf(source, role), privilegesOf(target, role)];
  const known = tables.flatMap(({ from, to }) => {
    const privileges = inTarget.get(to) ?? inSource.get(from);
    return privileges ? [{ to, privileges }] : [];
  });
  if (known.length === 0) return { role, grants: [{ privileges: readWrite }] };
  const grants = [...Map.groupBy(known, ({ privileges }) => privileges.join()).values()].map((group) => ({
    privileges: group[0]?.privileges ?? [],
    ...(group.length < tables.length && { tables: group.map(({ to }) => to) }),
  }));
  return { role, grants };
};

/** The tables that a drafted smoke check can read as the application. */
export const readableTables = (
  tables: readonly TablePlan[],
  application: Application | undefined,
): readonly TablePlan[] => {
  const reading = application?.grants?.filter(({ privileges }) => privileges.includes('select')) ?? [];
  const named = new Set(reading.flatMap((grant) => grant.tables ?? []));
  return named.size === 0 ? tables : tables.filter(({ to }) => named.has(to));
};
