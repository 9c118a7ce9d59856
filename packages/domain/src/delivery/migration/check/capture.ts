/** What change capture, the freeze or a rollback would fail on after the plan is signed. */

import { listedBecause } from '../back/listed.ts';
import { planFinding } from '../message.ts';
import { methodOf } from '../plan/delta-method.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { columnOf, tableOf } from './find.ts';
import { keyColumnsOf } from './keys.ts';
import type { CaptureFacts, Finding, MysqlCaptureFacts, PlanFacts, PostgresCaptureFacts } from './rules.ts';

/** `logged`: tables captured by the log or by triggers. `back`: tables that are replicated back. */
type Needs = { plan: Plan; logged: readonly TablePlan[]; back: readonly TablePlan[]; freezes: boolean };

const when = (condition: boolean, finding: Finding): Finding[] => (condition ? [finding] : []);

const someOf = (all: readonly string[]): string => {
  const names = [...new Set(all)];
  return names.length > 5 ? `${names.slice(0, 5).join(', ')} (+${names.length - 5})` : names.join(', ');
};

const ownerFindings = (
  side: 'source' | 'target',
  { notOwned, user }: PostgresCaptureFacts,
  isNeeded: (table: string) => boolean,
): Finding[] =>
  [
    ...Map.groupBy(
      notOwned.filter(({ table }) => isNeeded(table)),
      ({ owner }) => owner,
    ),
  ].map(([owner, own]) =>
    planFinding('error', `/${side}`, `capture.${side}Owner`, {
      tables: someOf(own.map(({ table }) => table)),
      owner,
      user,
    }),
  );

const sequenceFindings = (
  side: 'source' | 'target',
  { sequences, user }: PostgresCaptureFacts,
  isAdvanced: (table: string) => boolean,
): Finding[] =>
  [
    ...Map.groupBy(sequences, ({ table, readable, writable }) =>
      [...(readable ? [] : ['SELECT']), ...(writable || !isAdvanced(table) ? [] : ['UPDATE'])].join(', '),
    ),
  ].flatMap(([rights, own]) =>
    when(
      rights !== '',
      // Without SELECT on the source the stored values still count.
      planFinding(
        own.some(({ table }) => isAdvanced(table)) ? 'error' : 'warning',
        `/${side}`,
        `capture.${side}Sequences`,
        {
          rights,
          sequences: someOf(own.map(({ sequence }) => sequence)),
          user,
        },
      ),
    ),
  );

const postgresFindings = (needs: Needs, facts: PostgresCaptureFacts, usesSlot: boolean): Finding[] => {
  const { plan, logged, back, freezes } = needs;
  const { user, database, schema, slots } = facts;
  const writes = freezes || back.length > 0;
  if (facts.standby) return when(writes, planFinding('error', '/source', 'capture.standby', {}));
  const captured = new Set(
    logged.flatMap(({ from, merge = [] }) => [from, ...merge.map(({ table }) => table)]),
  );
  const isBack = (table: string): boolean => back.some(({ from }) => from === table);
  return [
    ...ownerFindings('source', facts, (table) => freezes || captured.has(table)),
    ...when(
      writes && !facts.createsInSchema,
      planFinding('error', '/source', 'capture.sourceSchema', { schema, user }),
    ),
    ...sequenceFindings('source', facts, isBack),
    ...(usesSlot
      ? [
          ...when(
            !facts.createsInDatabase,
            planFinding('error', '/source', 'capture.publish', { database, user }),
          ),
          ...when(
            slots.used >= slots.max,
            planFinding('error', '/source', 'capture.noSlot', { max: slots.max }),
          ),
          ...logged.flatMap((table) =>
            when(
              facts.unlogged.includes(table.from),
              planFinding('error', `/tables/${plan.tables.indexOf(table)}/delta`, 'capture.unlogged', {
                table: table.from,
              }),
            ),
          ),
        ]
      : []),
  ];
};

const mysqlFindings = ({ logged, back, freezes }: Needs, facts: MysqlCaptureFacts): Finding[] => {
  const { database, granted, trustsTriggers, readOnly } = facts;
  const needed = new Set([
    // The change log, and the fence of reverse replication.
    ...(logged.length > 0 || back.length > 0 ? ['SELECT', 'INSERT', 'DELETE', 'CREATE', 'DROP'] : []),
    ...(back.length > 0 ? ['UPDATE'] : []),
    ...(freezes ? ['TRIGGER'] : []),
  ]);
  const rights = [...needed].filter((right) => !granted.includes(right)).join(', ');
  return [
    ...when(rights !== '', planFinding('error', '/source', 'capture.mysqlGrants', { rights, database })),
    ...when(freezes && !trustsTriggers, planFinding('error', '/source', 'capture.mysqlTrust', {})),
    ...when(needed.size > 0 && readOnly, planFinding('error', '/source', 'capture.standby', {})),
  ];
};

const targetFindings = ({ plan }: Needs, { target, targetTriggers }: CaptureFacts): Finding[] => {
  const { user, database, schema } = target;
  const triggers = (owned: boolean) =>
    someOf(targetTriggers.filter((one) => one.owned === owned).map(({ name }) => name));
  const [suspended, firing] = [triggers(true), triggers(false)];
  const cutsOver = !plan.loadOnly;
  return [
    ...ownerFindings('target', target, () => cutsOver),
    ...when(
      cutsOver && !target.createsInSchema,
      planFinding('error', '/target', 'capture.targetSchema', { schema, user }),
    ),
    ...when(
      cutsOver && !target.createsTemporary,
      planFinding('error', '/target', 'capture.targetTemp', { database, user }),
    ),
    ...sequenceFindings('target', target, () => true),
    ...when(
      suspended !== '',
      planFinding('warning', '/target', 'capture.triggersSuspended', { triggers: suspended }),
    ),
    ...when(firing !== '', planFinding('warning', '/target', 'capture.triggersFire', { triggers: firing })),
  ];
};

/** MySQL orders and looks rows up by their key's text, which these types lack. */
const keyFindings = (plan: Plan, source: SchemaInfo): Finding[] =>
  plan.tables.flatMap((table, i) => {
    const from = tableOf(source, table.from);
    if (from === undefined) return [];
    return keyColumnsOf(table, from).flatMap((column) => {
      const { kind, type = '' } = columnOf(from, column) ?? {};
      return when(
        kind === 'json' || (kind === 'other' && !/^inet[46]/.test(type)),
        planFinding('error', `/tables/${i}/key`, 'capture.keyType', { table: from.name, column, type }),
      );
    });
  });

export const captureFindings = (
  plan: Plan,
  source: SchemaInfo,
  { capture, changeLog, tunnelled }: PlanFacts,
): Finding[] => {
  const cutsOver = !plan.loadOnly && !isFileSource(plan.source);
  const isCustom = (plan.cutover?.freeze?.length ?? 0) > 0;
  const needs: Needs = {
    plan,
    logged: plan.tables.filter((table) => methodOf(plan, table, source) === 'log'),
    back: cutsOver ? plan.tables.filter((table) => listedBecause(plan, table) === undefined) : [],
    freezes: cutsOver && !isCustom,
  };
  const found = source.engine === 'mysql' ? keyFindings(plan, source) : [];
  if (capture === undefined) return found;
  const usesSlot = changeLog === true && needs.logged.length > 0;
  return [
    ...found,
    ...when(cutsOver && isCustom, planFinding('warning', '/cutover/freeze', 'capture.customFreeze', {})),
    ...when(
      cutsOver && isCustom,
      planFinding(tunnelled ? 'error' : 'warning', '/cutover/freeze', 'capture.unlimitedFreeze', {}),
    ),
    ...(capture.source?.engine === 'postgres' ? postgresFindings(needs, capture.source, usesSlot) : []),
    ...(capture.source?.engine === 'mysql' ? mysqlFindings(needs, capture.source) : []),
    ...targetFindings(needs, capture),
  ];
};
