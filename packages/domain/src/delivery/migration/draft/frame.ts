/** What a drafted plan says besides its tables: connections, gates, planned times and the cutover. */

import { hourMs } from '../../../contracts/calendar/dates.ts';
import type { ConnectionName, Encoding, Exclusion, Plan, SheetSettings, TablePlan } from '../plan/rules.ts';
import { defaultPlanName } from '../plan/rules.ts';
import { isFileKind } from '../plan/source-kind.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { splitTableName } from '../schema-info/table-name.ts';
import type { DraftedTarget } from '../target/rules.ts';
import { draftSheets } from './sheets.ts';
import { draftTextSettings } from './text-settings.ts';

export type DraftOptions = {
  /** Default: `migration`. */
  name?: string;
  /** Default: `site`, to be replaced. */
  site?: string;
  /** Default: `secret:SOURCE` and `secret:TARGET`. */
  source?: {
    connection?: ConnectionName;
    schema?: string;
    encoding?: Encoding;
    sheets?: Record<string, SheetSettings>;
  };
  target?: { kind?: Plan['target']['kind']; connection?: ConnectionName; schema?: string };
  /** Zone of times that carry none. Default: `Asia/Shanghai`. */
  timeZone?: string;
  /** Explicit pairs of existing tables: source name by target name. */
  pairs?: ReadonlyMap<string, string>;
  /** What `selectTables` has taken out of the source. */
  exclude?: readonly Exclusion[];
  /** The run creates the target, whose tables and columns are then paired exactly. */
  created?: Omit<DraftedTarget, 'target'>;
  /** The run ends after the load, without a cutover. */
  loadOnly?: boolean;
  /** Implies `loadOnly`. */
  notInService?: boolean;
  /** The application's role in the target. Default: the source's, if the target has it too. */
  appRole?: string;
};

/** A MySQL target is loaded through staging. From files it has no cutover, like a target that is not in service. */
export const forTarget = (
  options: DraftOptions,
  source: SchemaInfo,
  { engine }: SchemaInfo,
): DraftOptions => ({
  ...options,
  ...(engine === 'mysql' && { target: { ...options.target, kind: engine } }),
  ...(((engine === 'mysql' && isFileKind(source.engine)) || options.notInService) && { loadOnly: true }),
});

export const frameOf = (
  options: DraftOptions,
  source: SchemaInfo,
  zone: string,
): Pick<Plan, 'version' | 'name' | 'site' | 'source' | 'target' | 'staging'> => ({
  version: 3,
  name: options.name ?? defaultPlanName,
  site: options.site ?? 'site',
  source: {
    kind: source.engine,
    connection: options.source?.connection ?? 'secret:SOURCE',
    ...(options.source?.schema === undefined || isFileKind(source.engine)
      ? {}
      : { schema: options.source.schema }),
    ...draftTextSettings(source, options.source),
    timeZone: zone,
    ...draftSheets(source.tables, options.source?.sheets),
  },
  target: {
    kind: options.target?.kind ?? 'postgres',
    connection: options.target?.connection ?? 'secret:TARGET',
    ...(options.target?.schema === undefined ? {} : { schema: options.target.schema }),
  },
  ...(options.target?.kind === 'mysql' && { staging: { connection: 'built-in' } }),
});

type Gates = Omit<Plan, keyof ReturnType<typeof frameOf> | 'tables'>;

export const loadGates: Gates = {
  verify: { level: 'L2' },
  rehearsals: { count: 1 },
  approvals: { load: 'change', waive: 'change' },
  phases: {
    requirements: { workingDays: 1 },
    profile: { plannedMs: 4 * hourMs },
    rehearsal: { plannedMs: 24 * hourMs },
    approval: { workingDays: 1 },
    load: { plannedMs: 8 * hourMs },
    verify: { plannedMs: 4 * hourMs },
  },
};

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** Returns a row even if the table is empty. The verification checks rows; this checks that they can be queried. */
const smokeSql = (tables: readonly TablePlan[], { engine }: SchemaInfo): string => {
  const names = tables.map(({ to }) => to);
  if (names.length === 0) return 'SELECT 1';
  if (engine === 'mysql')
    return `SELECT count(*) FROM (SELECT 1 FROM \`${names.at(-1)?.replaceAll('`', '``')}\` LIMIT 1) AS sample`;
  const { schema, table } = splitTableName(
    '',
    names.findLast((name) => !name.includes('.')) ?? names[0] ?? '',
  );
  return `SELECT count(*) FROM (SELECT FROM ${schema && `${quoted(schema)}.`}${quoted(table)} LIMIT 1) AS sample`;
};

/** Complete, so that a draft can be tried as it is. */
export const cutoverGates = (
  tables: readonly TablePlan[],
  { engine }: SchemaInfo,
  target: SchemaInfo,
): Gates => ({
  ...loadGates,
  approvals: { load: 'change', goNoGo: 'two-of-three', waive: 'change', rollbackLate: 'two-of-three' },
  phases: {
    ...loadGates.phases,
    delta: { plannedMs: 4 * hourMs },
    'go-no-go': { workingDays: 3 },
    'cut-over': { plannedMs: hourMs },
    'smoke': { plannedMs: hourMs / 2 },
    'hypercare': { plannedMs: 14 * 24 * hourMs },
  },
  cutover: {
    checklist: [{ id: 'backup', title: 'Backup taken and restored once' }],
    countdownMs: hourMs / 6,
    freezeMs: 2 * hourMs,
    smoke: [{ id: 'rows', sql: smokeSql(tables, target) }],
    ...(isFileKind(engine) ? {} : { reverseWindowMs: 72 * hourMs }),
  },
  rollback: { strategy: isFileKind(engine) ? 'truncate' : 'reverse-delta' },
});
