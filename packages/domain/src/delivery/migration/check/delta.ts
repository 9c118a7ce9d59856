/** Validates each table's change capture method. */

import { type Message, msg } from '@perennial/messages/message';
import { lookupsOf } from '../expression/lookup.ts';
import { planFinding } from '../message.ts';
import { isRegrouped } from '../plan/delta-method.ts';
import { isKeyless } from '../plan/keyless.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { isFileKind, isFileSource } from '../plan/source-kind.ts';
import type { SchemaInfo, TableInfo } from '../schema-info/rules.ts';
import { captureFindings } from './capture.ts';
import { columnOf, error, finding, sameSet, tableOf, unknownColumn, unmeasured, warning } from './find.ts';
import { keyColumnsOf, upsertKeyOf } from './keys.ts';
import { columnsRead, tablesWritten } from './reads.ts';
import type { Finding, PlanFacts } from './rules.ts';

type CaptureContext = {
  table: TablePlan;
  from: TableInfo;
  plan: Plan;
  source: SchemaInfo;
  target: SchemaInfo;
  facts: PlanFacts;
  path: string;
};

/** Whether the source key alone determines the target key. */
const keyFollows = ({ table, from, target }: CaptureContext): boolean => {
  const to = tableOf(target, table.to);
  const key = to === undefined ? [] : upsertKeyOf(table, to);
  const columns = table.columns.filter((column) => key.includes(column.to));
  const { name, from: of, to: into } = table;
  const read = columnsRead({ name, from: of, to: into, columns });
  return [...read].every((column) => column === '$value' || keyColumnsOf(table, from).includes(column));
};

/** Whether the re-read during the freeze can repair this table's uncaptured changes. */
const isFoundLater = (of: CaptureContext): boolean =>
  isRegrouped(of.table, of.from) ||
  (keyColumnsOf(of.table, of.from).length > 0 && !of.table.mergeOn && keyFollows(of));

/** Requirements common to all capture methods. */
const keyRequirementFindings = ({ table, from, path }: CaptureContext): Finding[] => {
  const found: Finding[] = [];
  if (keyColumnsOf(table, from).length === 0)
    found.push(error(path, 'delta', msg('delta.noKey', { table: from.name }), msg('remedy.addKey')));
  if (table.mergeOn)
    found.push(error(path, 'delta', msg('delta.merged', { table: table.from }), msg('remedy.noCapture')));
  return found;
};

const oldKey = (of: CaptureContext): Message =>
  msg('delta.derivedKey', { to: of.table.to, from: of.from.name });

const byUpdatedAt = (column: string, of: CaptureContext): Finding[] => {
  const { table, from, plan, facts, path } = of;
  const info = columnOf(from, column);
  if (!info)
    return [
      unknownColumn(
        'source',
        from.name,
        column,
        from.columns.map((c) => c.name),
        `${path}/column`,
      ),
    ];
  if (!['date', 'timestamp', 'timestamptz'].includes(info.kind))
    return [
      error(
        `${path}/column`,
        'delta',
        msg('delta.notTimestamp', { column, type: info.type }),
        msg('remedy.timestampColumn'),
      ),
    ];
  const found = keyRequirementFindings(of);
  const refuse = (message: Message): void =>
    void found.push(error(path, 'delta', message, msg('remedy.logOrNone')));
  const [merged] = table.merge ?? [];
  if (merged) refuse(msg('delta.mergedTable', { column, table: from.name, merged: merged.table }));
  if (!keyFollows(of)) refuse(oldKey(of));
  const others = plan.tables.filter((one) => one !== table && tablesWritten(one).includes(table.to));
  if (others.length > 0)
    refuse(msg('delta.sharedTarget', { table: table.to, others: others.map(({ name }) => name) }));
  if (found.length === 0)
    found.push(
      finding(
        'info',
        path,
        'delta',
        msg('delta.deletesUnseen', { column, table: from.name }),
        msg('remedy.logForShortFreeze'),
      ),
    );
  const indexes = facts.sourceIndexes?.[from.name];
  if (!indexes?.some((index) => index[0] === column))
    found.push(
      warning(
        `${path}/column`,
        'index',
        msg(indexes ? 'delta.noIndex' : 'delta.maybeNoIndex', { column, table: from.name }),
        msg('remedy.createIndex', { table: from.name, column }),
      ),
    );
  return found;
};

const grants = {
  postgres: msg('remedy.capturePostgres'),
  mysql: msg('remedy.captureMysql'),
} as const;

const sqlName = (name: string): string => (name.includes('.') ? name : `"${name}"`);

/** Without a usable replica identity, PostgreSQL rejects updates and deletes on a published table. */
const replicaIdentityFindings = ({ table, from, source, facts, path }: CaptureContext): Finding[] =>
  [from.name, ...(table.merge ?? []).map((one) => one.table)].flatMap((name) => {
    if (tableOf(source, name)?.generatedReplicaIdentity)
      return [planFinding('error', path, 'capture.generatedIdentity', { table: name }, 'delta')];
    const told = facts.identities?.[name];
    const missing = keyColumnsOf(table, from).filter(
      (column) => told !== undefined && !told.includes(column),
    );
    return missing.length === 0
      ? []
      : [
          planFinding(
            'error',
            path,
            'capture.identity',
            { table: name, columns: missing.join(', '), name: sqlName(name) },
            'delta',
          ),
        ];
  });

/** Checks that log-based or, failing that, trigger-based capture is possible. */
const captureMethodFindings = (of: CaptureContext, engine: 'postgres' | 'mysql'): Finding[] => {
  const { from, facts, path } = of;
  if (facts.changeLog === undefined)
    return [
      warning(path, 'unmeasured', msg('unchecked.capture'), msg('remedy.checkAgain', { code: 'changeLog' })),
    ];
  if (!facts.changeLog && !facts.changeTriggers)
    return [error(path, 'delta', msg('delta.unavailable', { table: from.name }), grants[engine])];
  const found = facts.changeLog ? replicaIdentityFindings(of) : [];
  if (found.length > 0 || keyFollows(of)) return found;
  return facts.changeLog
    ? [
        warning(
          path,
          'delta',
          msg('delta.needsFullRow', { why: oldKey(of) }),
          msg('remedy.replicaIdentity', { table: from.name }),
        ),
      ]
    : [error(path, 'delta', oldKey(of), msg('remedy.keyFromKey'))];
};

const byLog = (of: CaptureContext): Finding[] => {
  const { table, from, source, path } = of;
  if (isFileKind(source.engine)) return [error(path, 'delta', msg('delta.files'), msg('remedy.byNone'))];
  const found = keyRequirementFindings(of);
  for (const { table: name, on } of table.merge ?? [])
    if (!sameSet(on, keyColumnsOf(table, from)))
      found.push(
        error(
          path,
          'delta',
          msg('delta.joinKey', { name, table: from.name, on }),
          msg('remedy.noCaptureOrOwnTable'),
        ),
      );
  for (const name of new Set(lookupsOf(table).map((one) => one.table)))
    found.push(
      finding(
        'info',
        path,
        'delta',
        isFoundLater(of)
          ? msg('delta.lookupLate', { name, table: from.name })
          : msg('delta.lookupNever', { name, table: from.name }),
        msg('remedy.touchRows', { name }),
      ),
    );
  return [...found, ...captureMethodFindings(of, source.engine)];
};

/** Nothing else would find an update that no trigger has seen. */
const replicaFindings = ({ source, tables }: Plan, { blindTriggers, changeLog }: PlanFacts): Finding[] => {
  if (isFileSource(source) || changeLog === true || tables.every(({ delta }) => delta?.by !== 'log'))
    return [];
  if (blindTriggers === null) return [unmeasured(msg('unchecked.replica'), 'REPLICA STATUS')];
  return blindTriggers === true
    ? [
        error(
          '/source',
          'replica',
          msg('delta.replica'),
          source.kind === 'postgres' ? msg('remedy.primaryPostgres') : msg('remedy.primaryMysql'),
        ),
      ]
    : [];
};

export const deltaFindings = (
  plan: Plan,
  source: SchemaInfo,
  target: SchemaInfo,
  facts: PlanFacts,
): Finding[] => [
  ...captureFindings(plan, source, facts),
  ...(plan.loadOnly ? [] : replicaFindings(plan, facts)),
  ...plan.tables.flatMap((table, i) => {
    if (isKeyless(table) || plan.loadOnly) return [];
    const path = `/tables/${i}/delta`;
    const { delta } = table;
    const from = tableOf(source, table.from);
    const of = from && { table, from, plan, source, target, facts, path };
    if (delta?.by === 'updatedAt') return of ? byUpdatedAt(delta.column, of) : [];
    // A view has no changes of its own, and is compared inside the freeze.
    if (from?.view) return [];
    if (delta?.by === 'log') return of ? byLog(of) : [];
    if (!plan.cutover || delta === undefined || isFileSource(plan.source)) return [];
    return [
      finding(
        'info',
        path,
        'delta',
        of && isFoundLater(of)
          ? msg('delta.noneReread', { table: table.from })
          : msg('delta.noneCancels', { table: table.from }),
        msg('remedy.preventWrites'),
      ),
    ];
  }),
];
