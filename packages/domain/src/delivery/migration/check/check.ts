import { messageOf, msg } from '@perennial/messages/message';
import type { LineOf } from '../../../input/yaml/lines.ts';
import { withLines } from '../../../input/yaml/with-lines.ts';
import { expandPlan } from '../plan/expand.ts';
import { isPlain } from '../plan/plain-tables.ts';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { accountingFindings } from './accounting.ts';
import { applicationFindings } from './application.ts';
import { reverseFindings } from './back.ts';
import { behaviourFindings } from './behaviour.ts';
import { deliveryFindings } from './delivery.ts';
import { deltaFindings } from './delta.ts';
import { error } from './find.ts';
import { gateFindings } from './gates.ts';
import { mappingFindings } from './mapping.ts';
import { referenceFindings } from './references.ts';
import type { Finding, PlanFacts } from './rules.ts';
import { sheetFindings } from './sheets.ts';
import { stagingFindings } from './staging.ts';
import { stateFindings } from './state.ts';
import { tableFindings } from './table.ts';
import { crossingFindings, totalFindings } from './totals.ts';

/** The first version with OVERRIDING SYSTEM VALUE. */
const oldestTarget = 10;

const engineFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] => [
  ...(plan.source.kind === source.engine
    ? []
    : [
        error(
          '/source/kind',
          'engine',
          msg('engine.source', { kind: plan.source.kind, engine: source.engine }),
          msg('remedy.kindOrConnection'),
        ),
      ]),
  // A MySQL target is seen through its mirror in PostgreSQL.
  ...(plan.target.kind === target.engine || target.engine === 'postgres'
    ? []
    : [
        error(
          '/target/kind',
          'engine',
          msg('engine.target', { engine: target.engine, kind: plan.target.kind }),
          msg('remedy.connection'),
        ),
      ]),
  ...(target.engine === 'postgres' && Number.parseInt(target.version, 10) < oldestTarget
    ? [
        error(
          '/target',
          'version',
          msg('engine.version', { version: target.version, oldest: oldestTarget }),
          msg('remedy.upgradeTarget'),
        ),
      ]
    : []),
];

/** Columns paired by name are not written in the plan, so the finding names its table and points at that. */
const asWritten = ({ tables }: Plan): ((finding: Finding) => Finding) => {
  const firstPlain = tables.findLastIndex((table) => !isPlain(table)) + 1;
  return (finding) => {
    const [, at, column] = /^\/tables\/(\d+)(?:\/columns\/(\d+))?/.exec(finding.path) ?? [];
    const table = tables[Number(at)];
    const isListed = Number(at) >= firstPlain;
    if (table === undefined || !(isListed || Number(column) >= table.columns.length)) return finding;
    const path = isListed ? `/plainTables/${Number(at) - firstPlain}` : `/tables/${at}/otherColumns`;
    const isNamed = finding.messageParams?.table !== undefined && column === undefined;
    if (isNamed) return { ...finding, path };
    return { ...finding, path, ...msg('list.labelled', { name: table.name, cause: messageOf(finding) }) };
  };
};

/**
 * Validates a plan against both databases and returns all findings. An `error` blocks the start; a `warning`
 * is shown to approvers. Pass `lineOf` from `parsePlan` to add line numbers.
 */
export const checkPlan = (
  written: Plan,
  source: SchemaInfo,
  withViews: SchemaInfo,
  facts: PlanFacts,
  lineOf?: LineOf,
): Finding[] => {
  const target = { ...withViews, tables: withViews.tables.filter(({ view }) => !view) };
  const plan = expandPlan(written, source, target);
  const findings = [
    ...engineFindings(plan, source, target),
    ...plan.tables.flatMap((table, i) => tableFindings(table, { plan, source, target }, `/tables/${i}`)),
    ...sheetFindings(plan, source, target),
    ...stagingFindings(plan, facts),
    ...referenceFindings(plan, target, facts),
    ...mappingFindings(plan, source, target, facts),
    ...totalFindings(plan, source, target),
    ...crossingFindings(plan, source, target),
    ...accountingFindings(plan, source, target),
    ...(plan.loadOnly ? [] : deltaFindings(plan, source, target, facts)),
    ...stateFindings(plan, source, target, facts),
    ...behaviourFindings(plan, source, target, facts),
    ...deliveryFindings(plan, facts),
    ...applicationFindings(plan, withViews, facts),
    ...gateFindings(plan, target),
    ...(plan.loadOnly ? [] : reverseFindings(plan, source, target)),
  ].map(asWritten(written));
  return lineOf ? withLines(findings, lineOf) : findings;
};
