import { msg } from '@perennial/messages/message';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { error, tableOf, unknownTable } from './find.ts';
import type { Finding, PlanFacts } from './rules.ts';

/** The migration user must be able to act as the application's role, and each granted table must exist. */
export const applicationFindings = (
  { application }: Plan,
  target: SchemaInfo,
  { targetRoles }: PlanFacts,
): Finding[] => {
  if (application === undefined) return [];
  const { role: name, grants = [] } = application;
  const unknown = grants.flatMap(({ tables = [] }, i) =>
    tables.flatMap((table, j) =>
      tableOf(target, table)
        ? []
        : [unknownTable('target', target, table, `/application/grants/${i}/tables/${j}`)],
    ),
  );
  if (targetRoles === undefined || targetRoles.includes(name)) return unknown;
  return [
    error('/application/role', 'role', msg('rights.setRole', { name }), msg('remedy.grantRole', { name })),
    ...unknown,
  ];
};
