/** Checks the databases' current state: existing rows, privileges, disk space and encodings. */

import { msg } from '@perennial/messages/message';
import { listedBecause } from '../back/listed.ts';
import { planFinding } from '../message.ts';
import { isKeyless, modeOf } from '../plan/keyless.ts';
import { type Encoding, encodings, type Plan, type TablePlan } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { error, tableOf, unmeasured, warning } from './find.ts';
import { tablesRead, tablesWritten } from './reads.ts';
import type { Finding, PlanFacts, Right } from './rules.ts';
import { textSettingFindings } from './text-settings.ts';
import { textFindings } from './texts.ts';
import { throttleFindings } from './throttle.ts';

/** By target table, the run whose ledger says that it has loaded rows there. */
export type LoadFacts = {
  loadedBy?: Record<string, string>;
  /** Those of these tables whose rows the plan would not load again. */
  otherData?: string[];
};

/** Existing rows would collide with the load, distort its counts, and be deleted by an abort. */
const rowFindings = (
  plan: Plan,
  { targetRows, loadedBy = {}, otherData = [] }: PlanFacts & LoadFacts,
): Finding[] => {
  if (!targetRows) return [unmeasured(msg('unchecked.targetRows'), 'targetRows')];
  const writers = new Map<string, number>();
  return plan.tables.flatMap((table, i) =>
    tablesWritten(table).flatMap((name): Finding[] => {
      const before = writers.get(name);
      if (before === undefined) writers.set(name, i);
      if (before !== undefined) {
        if (table.mode !== 'copy' || before === i) return [];
        const message = msg('target.writtenTwice', { name, index: before });
        return [error(`/tables/${i}/mode`, 'not-empty', message, msg('remedy.upsert'))];
      }
      const rows = targetRows[name];
      if (rows === undefined) return [unmeasured(msg('unchecked.tableRows', { name }), 'targetRows')];
      if (rows === 0) return [];
      const no = Object.hasOwn(loadedBy, name) ? loadedBy[name] : undefined;
      const code = otherData.includes(name) ? 'load.otherRows' : 'load.ownRows';
      if (no !== undefined)
        return [planFinding('error', `/tables/${i}/to`, code, { table: name, no }, 'not-empty')];
      if (plan.existingRows?.includes(name)) return [];
      const message = msg('target.notEmpty', { name });
      return [error(`/tables/${i}/to`, 'not-empty', message, msg('mapping.keepOrEmpty'))];
    }),
  );
};

const needed = (plan: Plan, table: TablePlan): Right[] => [
  'select',
  'insert',
  ...(isKeyless(table) && !isFileSource(plan.source) && !plan.loadOnly ? (['delete'] as const) : []),
  ...(table.mergeOn || plan.existingRows?.includes(table.to) ? (['delete'] as const) : []),
  ...(modeOf(table) === 'copy' ? [] : (['update'] as const)),
  ...(table.delta && table.delta.by !== 'none' ? (['update', 'delete'] as const) : []),
  ...(plan.rollback?.strategy === 'restore' ? [] : (['truncate'] as const)),
];

const schemaOf = (source: Plan['source']): string | undefined =>
  source.kind === 'postgres' ? source.schema : undefined;

/** Reverse replication needs write privileges on the source. */
const neededThere = (plan: Plan, table: TablePlan, name: string): Right[] =>
  name === table.from && !plan.loadOnly && listedBecause(plan, table) === undefined
    ? ['select', 'insert', 'update', 'delete']
    : ['select'];

const missing = (
  side: 'source' | 'target',
  schema: string | undefined,
  held: Readonly<Record<string, readonly Right[]>>,
  name: string,
  wants: readonly Right[],
  path: string,
): Finding[] => {
  const has = held[name];
  if (!has) return [unmeasured(msg('unchecked.tableRights', { name, side }), 'rights')];
  const lacks = [...new Set(wants)].filter((right) => !has.includes(right));
  if (lacks.length === 0) return [];
  const words = lacks.join(', ').toUpperCase();
  const grant =
    schema === undefined
      ? msg('remedy.grant', { rights: words, name })
      : msg('remedy.grantInSchema', { rights: words, schema, name });
  // A user without any table privilege usually lacks USAGE on the schema too.
  const remedy =
    has.length === 0 && schema !== undefined
      ? msg('remedy.grantWithUsage', { schema, rights: words, name })
      : grant;
  return [error(path, 'rights', msg('rights.missing', { side, rights: words, name }), remedy)];
};

const rightFindings = (
  plan: Plan,
  source: SchemaInfo,
  target: SchemaInfo,
  { rights }: PlanFacts,
): Finding[] => {
  if (!rights) return [unmeasured(msg('unchecked.rights'), 'rights')];
  const { source: there, target: here } = rights;
  const ledger = msg('rights.ledger');
  const reading = (table: TablePlan, i: number): Finding[] =>
    there === undefined
      ? []
      : [...tablesRead(table)]
          .filter((name) => tableOf(source, name) && !tableOf(source, name)?.query)
          .flatMap((name) =>
            missing(
              'source',
              schemaOf(plan.source),
              there,
              name,
              neededThere(plan, table, name),
              `/tables/${i}/from`,
            ),
          );
  const writing = (table: TablePlan, i: number): Finding[] =>
    tablesWritten(table)
      .filter((name) => tableOf(target, name))
      .flatMap((name) =>
        missing('target', plan.target.schema, here, name, needed(plan, table), `/tables/${i}/to`),
      );
  return [
    ...(rights.ledger ? [] : [error('/target', 'rights', ledger, msg('remedy.grantCreate'))]),
    ...plan.tables.flatMap((table, i) => [...reading(table, i), ...writing(table, i)]),
  ];
};

const hidden = {
  source: (name: string) => msg('rights.sourceRowSecurity', { name }),
  target: (name: string) => msg('rights.targetRowSecurity', { name }),
};

/** Row-level security hides rows silently, so no check would notice that they are missing. */
const policyFindings = (plan: Plan, { policed }: PlanFacts): Finding[] => {
  const told = (side: 'source' | 'target', name: string, path: string): Finding[] =>
    policed?.[side].includes(name) === true
      ? [error(path, 'policies', hidden[side](name), msg('remedy.bypassRls'))]
      : [];
  return plan.tables.flatMap((table, i) => [
    ...[...tablesRead(table)].flatMap((name) => told('source', name, `/tables/${i}/from`)),
    ...tablesWritten(table).flatMap((name) => told('target', name, `/tables/${i}/to`)),
  ]);
};

const roleFindings = ({ cutover }: Plan, { targetRoles }: PlanFacts): Finding[] => {
  const smoke = cutover?.smoke ?? [];
  if (smoke.every(({ role }) => role === undefined)) return [];
  if (!targetRoles) return [unmeasured(msg('unchecked.smokeRoles'), 'targetRoles')];
  return smoke.flatMap(({ role }, i) =>
    role === undefined || targetRoles.includes(role)
      ? []
      : [
          error(
            `/cutover/smoke/${i}/role`,
            'role',
            msg('rights.setRole', { name: role }),
            msg('remedy.grantRole', { name: role }),
          ),
        ],
  );
};

const queryFindings = ({ refusedQueries = {} }: PlanFacts): Finding[] =>
  Object.entries(refusedQueries).map(([path, why]) =>
    error(path, 'query', msg('target.queryRejected', { why }), msg('remedy.fixQuery')),
  );

const inGb = (bytes: number): string =>
  bytes < 1e9 ? `${Math.ceil(bytes / 1e6)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;

/** Rows, indexes and the write-ahead log of loading them. */
const roomFactor = 2;

const diskFindings = (plan: Plan, source: SchemaInfo, { diskFree }: PlanFacts): Finding[] => {
  const from = new Set(plan.tables.flatMap((table) => [...tablesRead(table)]));
  const bytes = source.tables
    .filter((table) => from.has(table.name))
    .reduce((sum, t) => sum + (t.bytes ?? 0), 0);
  const need = bytes * roomFactor;

  if (diskFree === undefined)
    return [
      warning(
        '/target',
        'unmeasured',
        msg('unchecked.disk', { needed: inGb(need) }),
        msg('remedy.checkDisk'),
      ),
    ];
  if (need <= diskFree) return [];
  const message = msg('target.disk', { needed: inGb(need), free: inGb(diskFree) });
  return [error('/target', 'disk', message, msg('remedy.freeSpace', { size: inGb(need - diskFree) }))];
};

const readAs: Readonly<Record<string, Encoding>> = {
  'utf8': 'utf-8',
  'utf-8': 'utf-8',
  'utf8mb3': 'utf-8',
  'utf8mb4': 'utf-8',
  'gb18030': 'gb18030',
  'gbk': 'gbk',
  'gb2312': 'gbk',
  'euc_cn': 'gbk',
  'latin1': 'latin1',
};

const encodingFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] => {
  const own = readAs[source.encoding.toLowerCase()];
  const { encoding } = plan.source;
  // MySQL declares a character set per column; the plan's encoding applies only to latin1 and ascii ones.
  const columnsSay = source.engine === 'mysql';
  const found: Finding[] = [];
  if (target.encoding.toUpperCase() !== 'UTF8')
    found.push(
      error('/target', 'encoding', msg('encoding.target', { encoding: target.encoding }), msg('remedy.utf8')),
    );
  if (encoding === undefined && own === undefined && !columnsSay)
    found.push(
      error(
        '/source/encoding',
        'encoding',
        msg('encoding.unknown', { encoding: source.encoding || 'files' }),
        msg('remedy.encodings', { encodings }),
      ),
    );
  if (source.engine === 'postgres' && encoding !== undefined && encoding !== 'utf-8' && own === 'utf-8') {
    const message = msg('encoding.mismatch', { own: source.encoding, encoding });
    found.push(error('/source/encoding', 'encoding', message, msg('remedy.remove', { field: 'encoding' })));
  }
  return found;
};

export const stateFindings = (
  plan: Plan,
  source: SchemaInfo,
  target: SchemaInfo,
  facts: PlanFacts,
): Finding[] => [
  ...encodingFindings(plan, source, target),
  ...textFindings(plan, facts),
  ...textSettingFindings(plan, source),
  ...rowFindings(plan, facts),
  ...rightFindings(plan, source, target, facts),
  ...policyFindings(plan, facts),
  ...throttleFindings(plan, facts),
  ...roleFindings(plan, facts),
  ...queryFindings(facts),
  ...diskFindings(plan, source, facts),
];
