/** Validates the settings for approvals, rehearsals, cutover and rollback. */

import { msg } from '@perennial/messages/message';
import { daysInMs } from '../../../platform/flow/phase-plan/of-plan.ts';
import { planFinding } from '../message.ts';
import { type Phase, type Plan, phases } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import { waitingPhases } from '../run/terms/of-plan.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { columnOf, error, finding, tableOf, unknownColumn, unknownTable, warning } from './find.ts';
import type { Finding } from './rules.ts';

const irreversibleFindings = ({ irreversible = [] }: Plan, target: SchemaInfo): Finding[] =>
  irreversible.flatMap((name, i) => {
    // Both names may contain dots.
    const dots = [...name.matchAll(/\./g)].map(({ index }) => index);
    const dot = dots.findLast((at) => tableOf(target, name.slice(0, at))) ?? name.lastIndexOf('.');
    const [table, column] = [name.slice(0, dot), name.slice(dot + 1)];
    const path = `/irreversible/${i}`;
    const info = tableOf(target, table);
    if (!info) return [unknownTable('target', target, table, path)];
    const names = info.columns.map((one) => one.name);
    return columnOf(info, column) ? [] : [unknownColumn('target', table, column, names, path)];
  });

const lossyFindings = (plan: Plan): Finding[] => {
  const named = new Set(plan.irreversible ?? []);
  return plan.tables.flatMap((table, i) =>
    table.columns.flatMap((column, j) =>
      column.lossy === undefined || named.has(`${table.to}.${column.to}`)
        ? []
        : [
            warning(
              `/tables/${i}/columns/${j}/lossy`,
              'irreversible',
              msg('gates.irreversible', { table: table.to, column: column.to }),
              msg('remedy.declareIrreversible', { table: table.to, column: column.to }),
            ),
          ],
    ),
  );
};

const later: readonly Phase[] = ['go-no-go', 'cut-over', 'smoke', 'hypercare'];

/** Phases that wait for people count only working hours. */
const dayFindings = ({ phases: said = {} }: Plan): Finding[] =>
  daysInMs(phases, said, waitingPhases).map(({ phase, workingDays }) =>
    warning(
      `/phases/${phase}/plannedMs`,
      'hours',
      msg('gates.workingHours', { phase, workingDays }),
      msg('remedy.workingDays', { phase, workingDays }),
    ),
  );

const phaseFindings = (plan: Plan): Finding[] => {
  const runs = phases.filter(
    (phase) =>
      (plan.cutover !== undefined || !later.includes(phase)) &&
      phase !== 'reconciliation' &&
      (phase !== 'delta' || !plan.loadOnly) &&
      (phase !== 'rehearsal' || (plan.rehearsals?.count ?? 1) > 0),
  );
  const unplanned = runs.filter((phase) => plan.phases?.[phase] === undefined);
  if (unplanned.length === 0) return [];
  const message = msg('gates.unplanned', { phases: unplanned });
  return [warning('/phases', 'phases', message, msg('remedy.plannedMs', { phase: unplanned[0] ?? '' }))];
};

const cutoverFindings = (plan: Plan): Finding[] => {
  const { cutover } = plan;
  if (!cutover) return [error('', 'cut-over', msg('gates.noCutover'), msg('remedy.addCutover'))];
  const planned = plan.phases?.['cut-over']?.plannedMs;
  return [
    ...(cutover.freeze?.length && !cutover.unfreeze?.length
      ? [error('/cutover/freeze', 'unfreeze', msg('gates.noUnfreeze'), msg('remedy.unfreeze'))]
      : []),
    ...(planned !== undefined && planned > cutover.freezeMs
      ? [
          warning(
            '/phases/cut-over/plannedMs',
            'freeze',
            msg('gates.freezeTooShort', { planned, freezeMs: cutover.freezeMs }),
            msg('remedy.freezeMs'),
          ),
        ]
      : []),
    ...(cutover.smoke?.length
      ? []
      : [error('/cutover', 'smoke', msg('gates.noSmoke'), msg('remedy.addSmoke'))]),
    ...(cutover.smoke ?? []).flatMap(({ id, role }, i) =>
      role === undefined && plan.application === undefined && plan.target.kind === 'postgres'
        ? [warning(`/cutover/smoke/${i}`, 'role', msg('gates.smokeRole', { id }), msg('remedy.smokeRole'))]
        : [],
    ),
    ...(plan.rollback
      ? []
      : [warning('/cutover', 'rollback', msg('gates.noRollback'), msg('remedy.addRollback'))]),
    ...(cutover.reverseWindowMs !== undefined && plan.approvals.rollbackLate === undefined
      ? [
          warning(
            '/approvals',
            'approvals',
            msg('gates.noLateRollback'),
            msg('remedy.namePolicy', { field: 'rollbackLate' }),
          ),
        ]
      : []),
  ];
};

const rollbackFindings = ({ rollback, cutover, source }: Plan): Finding[] => {
  if (rollback?.strategy !== 'reverse-delta')
    return cutover && rollback
      ? [
          finding(
            'info',
            '/rollback/strategy',
            'rollback',
            msg('gates.noReverse'),
            msg('remedy.reverseDelta'),
          ),
        ]
      : [];
  if (isFileSource(source))
    return [error('/rollback/strategy', 'rollback', msg('reverse.files'), msg('remedy.truncateOrRestore'))];
  return cutover && cutover.reverseWindowMs === undefined
    ? [error('/cutover', 'rollback', msg('gates.noReverseWindow'), msg('remedy.reverseWindow'))]
    : [];
};

const loadOnlyFindings = ({ cutover, hypercareMs, rollback }: Plan): Finding[] =>
  Object.entries({
    'cutover': cutover !== undefined,
    'hypercareMs': hypercareMs !== undefined,
    'rollback/strategy': rollback?.strategy === 'reverse-delta',
  })
    .filter(([, isSet]) => isSet)
    .map(([path]) =>
      planFinding('error', `/${path}`, 'loadOnly.unused', { setting: path.replace('/', '.') }),
    );

const thresholdFindings = ({ quarantine, tables }: Plan): Finding[] => {
  const names = new Set(tables.map(({ name }) => name));
  return Object.keys(quarantine?.tables ?? {})
    .filter((table) => !names.has(table))
    .map((table) =>
      planFinding('error', '/quarantine/tables', 'quarantine.unknownTable', { table }, 'unknown'),
    );
};

export const gateFindings = (plan: Plan, target: SchemaInfo): Finding[] => [
  ...irreversibleFindings(plan, target),
  ...lossyFindings(plan),
  ...phaseFindings(plan),
  ...dayFindings(plan),
  ...(plan.loadOnly ? loadOnlyFindings(plan) : [...cutoverFindings(plan), ...rollbackFindings(plan)]),
  ...(plan.loadOnly || plan.approvals.goNoGo !== undefined
    ? []
    : [planFinding('error', '/approvals/goNoGo', 'gates.noGoPolicy', {}, 'missing')]),
  ...(plan.notInService && !plan.loadOnly
    ? [planFinding('error', '/notInService', 'loadOnly.notInService', {})]
    : []),
  ...thresholdFindings(plan),
  ...(plan.approvals.waive === undefined
    ? [warning('/approvals', 'approvals', msg('gates.noWaive'), msg('remedy.namePolicy', { field: 'waive' }))]
    : []),
  ...((plan.rehearsals?.count ?? 1) > 0
    ? []
    : [warning('/rehearsals', 'rehearsals', msg('gates.noRehearsal'), msg('remedy.addRehearsal'))]),
  ...(plan.verify.level === 'L0'
    ? [warning('/verify/level', 'verify', msg('gates.countOnly'), msg('remedy.verifyLevel'))]
    : []),
];
