/** The target's DDL and foreign keys: cycles, and what they lead to outside the plan. */

import { msg } from '@perennial/messages/message';
import { planFinding } from '../message.ts';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { headOf, isAllowed } from '../target/statements.ts';
import { error, tableOf, warning } from './find.ts';
import { orderOf } from './order.ts';
import { tablesWritten } from './reads.ts';
import type { Finding, PlanFacts } from './rules.ts';

/** The run alters tables to break cycles and to validate constraints, which only their owner may do. */
const constraintFindings = (plan: Plan, target: SchemaInfo, { notOwned = [] }: PlanFacts): Finding[] => {
  const { suspended } = orderOf(plan, target);
  const keys = suspended
    .map(({ of, columns, table }) => `${of} (${columns.join(', ')}) → ${table}`)
    .join(', ');
  return [
    ...(keys === '' ? [] : [planFinding('warning', '/tables', 'target.cycle', { keys }, 'cycle')]),
    ...notOwned
      .filter(({ table, unvalidated }) => unvalidated || suspended.some(({ of }) => of === table))
      .map(({ table }) => planFinding('error', '/target', 'target.notOwner', { table })),
  ];
};

const ddlFindings = ({ planned }: SchemaInfo): Finding[] =>
  (planned?.faults ?? []).map(({ stage, statement, reason }) => {
    const [path, params] = [`/createTarget/${stage}`, { statement: headOf(statement), reason }];
    return planFinding(
      'error',
      path,
      isAllowed(statement) ? 'target.ddl.refused' : 'target.ddl.notAllowed',
      params,
    );
  });

const outsideFindings = (plan: Plan, target: SchemaInfo, facts: PlanFacts): Finding[] => {
  const written = new Set(plan.tables.flatMap(tablesWritten));
  return plan.tables.flatMap((table, i) => {
    const mapped = new Set(
      [...table.columns, ...(table.splits ?? []).flatMap((s) => s.columns)].map((c) => c.to),
    );
    const outside = tablesWritten(table)
      .flatMap((name) => tableOf(target, name)?.foreignKeys ?? [])
      .filter((key) => !written.has(key.table) && key.columns.some((name) => mapped.has(name)));
    return [...new Set(outside.map((key) => key.table))].flatMap((name): Finding[] => {
      const rows = facts.targetRows?.[name];
      if (rows !== undefined && rows > 0) return [];
      const message = msg(rows === 0 ? 'target.parentEmpty' : 'target.parentMaybeEmpty', {
        table: table.to,
        name,
      });
      const say = rows === 0 ? error : warning;
      return [say(`/tables/${i}/to`, 'outside', message, msg('remedy.fillParent', { name }))];
    });
  });
};

export const referenceFindings = (plan: Plan, target: SchemaInfo, facts: PlanFacts): Finding[] => [
  ...ddlFindings(target),
  ...constraintFindings(plan, target, facts),
  ...outsideFindings(plan, target, facts),
];
