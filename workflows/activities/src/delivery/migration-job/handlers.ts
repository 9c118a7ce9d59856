import { describeMysqlTarget } from '@perennial/connectors/database/delivery/mysql/open';
import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { bucketsOf } from '@perennial/connectors/database/ledger/buckets';
import { hasLedgerTable } from '@perennial/connectors/database/ledger/has-table';
import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import { postgresComments, withComments } from '@perennial/connectors/database/mapping/comments';
import { withExistingKeys } from '@perennial/connectors/database/mapping/existing-keys';
import { isMysqlAddress } from '@perennial/connectors/database/mysql/address';
import { openSource } from '@perennial/connectors/database/open-source';
import { openTarget } from '@perennial/connectors/database/open-target';
import { listQuarantine } from '@perennial/connectors/database/quarantine/list';
import { fixRow, type Settlement, waiveRow } from '@perennial/connectors/database/quarantine/settle-row';
import { isLinkDown, isSetupFault, SourceError } from '@perennial/connectors/database/source-error';
import { suggestSettings } from '@perennial/connectors/database/suggest-settings';
import { draftTarget } from '@perennial/connectors/database/target/draft-target';
import type {
  HeldRowFixed,
  HeldRowName,
  HeldRowWaived,
  Jobs,
} from '@perennial/domain/delivery/migration/job/rules';
import type { ConnectionName, Plan, Source, Target } from '@perennial/domain/delivery/migration/plan/rules';
import { DomainError, type FieldFault, invalid, refusedBy } from '@perennial/domain/errors';
import { type Message, msg } from '@perennial/messages/message';
import type { StepDeps } from '../migration/deps.ts';
import { withOldKeys } from '../migration/mapping/old-keys.ts';
import { loadName, withLedger, withPlan, withRun } from '../migration/open-run.ts';
import { openTable, tablePlanOf } from '../migration/open-table.ts';
import { factsOf } from '../migration/probe.ts';
import type { OpenRun } from '../migration/run-context.ts';
import type { JobHandlers } from './answer.ts';
import { laterWritesOf } from './later-writes.ts';
import { previewRows } from './preview-rows.ts';
import { prove } from './prove.ts';
import { sampleRows } from './sample-rows.ts';

type Inspection = Jobs['inspect-plan']['answers'];

const codes = {
  credentials: ['28P01', '28000', 'ER_ACCESS_DENIED_ERROR', 'ER_DBACCESS_DENIED_ERROR'],
  database: ['3D000', 'ER_BAD_DB_ERROR'],
};

const codeOf = (error: unknown): string => (error instanceof SourceError ? (error.code ?? '') : '');

/** Explains a permanent connection error. Matches codes, since server messages are localised. */
const configErrorMessage = (error: unknown): Message | undefined => {
  const code = codeOf(error);
  const correct = msg('remedy.connectionUrl');
  if (codes.credentials.includes(code)) return msg('source.credentials', { remedy: correct });
  if (codes.database.includes(code)) return msg('source.unknownDatabase', { remedy: correct });
  return undefined;
};

/** Describes a driver error without revealing the address. */
const driverErrorMessage = (error: unknown): Message => {
  if (isLinkDown(error)) return error.text;
  const code = codeOf(error);
  if (isUnavailable(error) || code === 'ENOTFOUND') return msg('source.unreachable');
  return msg('source.unexpected');
};

/** Reports configuration errors as invalid input and outages as retryable, without revealing the address. */
const withConnectionErrors = async <T>(path: string, work: () => Promise<T>): Promise<T> => {
  try {
    return await work();
  } catch (error) {
    if (error instanceof DomainError) throw error;
    const name = error instanceof SourceError ? error.connection : undefined;
    const named = (cause: Message): Message => (name ? msg('list.labelled', { name, cause }) : cause);
    const wrong = configErrorMessage(error);
    if (wrong) throw invalid([{ path, code: 'unknown', ...named(wrong) }]);
    if (isSetupFault(error)) throw invalid([{ path, code: 'unknown', ...error.text }]);
    throw new DomainError(
      'database.unavailable',
      named(driverErrorMessage(error)),
      { retryAfterS: 10 },
      { cause: error },
    );
  }
};

const describe = async (deps: StepDeps, database: Source | Target, tenant: string) => {
  const resolve = (name: ConnectionName, as?: 'folder'): Promise<string> =>
    deps.resolveSecret(name, tenant, as);
  const source = await openSource(database, resolve, [], { drafting: true });
  try {
    const { tables, ...info } = await source.introspect();
    return {
      ...info,
      ...(await source.roles?.()),
      tables: tables.filter(({ view }) => !view),
      views: tables.filter(({ view }) => view),
    };
  } finally {
    await source.close();
  }
};

/** A draft takes a database's kind from its URL, so that nobody has to state it. */
const isMysql = async (
  deps: StepDeps,
  { kind, connection }: Pick<Source, 'kind' | 'connection'>,
  tenant: string,
): Promise<boolean> => kind === 'mysql' || isMysqlAddress(await deps.resolveSecret(connection, tenant));

const describeTarget = async (deps: StepDeps, database: Target, tenant: string) => {
  if (await isMysql(deps, database, tenant))
    return describeMysqlTarget(database, (name) => deps.resolveSecret(name, tenant));
  const info = await describe(deps, database, tenant);
  const target = await openTarget(database, (name) => deps.resolveSecret(name, tenant));
  try {
    const session = await target.session('perennial-migration');
    const tables = await withExistingKeys(session, target.schema, info.tables);
    return { ...info, tables: withComments(tables, await postgresComments(session, target.schema)) };
  } finally {
    await target.close();
  }
};

const describeSource = async (deps: StepDeps, given: Source, tenant: string) => {
  const isMisnamed = given.kind === 'postgres' && (await isMysql(deps, given, tenant));
  const source: Source = isMisnamed ? { ...given, kind: 'mysql' } : given;
  const schema = await describe(deps, source, tenant);
  const suggested = await suggestSettings(source, (name) => deps.resolveSecret(name, tenant), schema);
  return { ...schema, ...(suggested && { suggested }) };
};

/** Tests each connection separately, so that both errors are reported at their paths in the plan. */
const connectionErrors = async (deps: StepDeps, plan: Plan, tenant: string): Promise<FieldFault[]> => {
  const faults: FieldFault[] = [];
  for (const side of ['source', 'target'] as const)
    try {
      await withConnectionErrors(`/${side}/connection`, () => describe(deps, plan[side], tenant));
    } catch (error) {
      if (!(error instanceof DomainError)) throw error;
      // An outage has no field errors; the client retries.
      faults.push(...(error.details.errors ?? []));
    }
  return faults;
};

const inspectPlan = async (deps: StepDeps, plan: Plan, tenant: string): Promise<Inspection> => {
  try {
    return await withConnectionErrors('/plan', () =>
      withPlan(deps, { tenant, no: 'check' }, plan, async (run) => ({
        source: await run.sourceInfo(),
        target: await run.targetInfo(),
        facts: await factsOf(run),
      })),
    );
  } catch (error) {
    const errors = await connectionErrors(deps, plan, tenant);
    if (errors.length === 0) throw error;
    throw new DomainError('request.invalid', invalid(errors).text, { errors }, { cause: error });
  }
};

const nameOf = ({ table, chunk, ordinal }: HeldRowName) => ({ name: table, chunk, ordinal });

/** Returns a function that writes a table's quarantined rows, with `values` overriding the source's. */
const fixerOf = async (run: OpenRun, table: string, settling: Settlement) => {
  const isLoaded =
    (await hasLedgerTable(run.target, 'quarantine')) &&
    (await totalsOf(run.target, run.run, [table])).length > 0;
  if (!isLoaded) throw refusedBy('migration.refused', 'phase.notLoaded', msg('reload.notLoaded', { table }));
  const { mapper, writes } = await openTable(run, table);
  const buckets = await bucketsOf(run.target, run.run, table);
  return (row: HeldRowName, values: Record<string, string | null>): Promise<HeldRowFixed> =>
    fixRow(run.target, {
      row: { run: run.run, ...nameOf(row) },
      values,
      ...settling,
      schema: run.schema,
      writes,
      mapper,
      buckets,
    });
};

/** Handlers for API requests that need database access, which only workers have. */
export const jobHandlers = (deps: StepDeps): JobHandlers => ({
  'introspect': ({ database, asTarget }, { tenant }) =>
    withConnectionErrors('/connection', () =>
      asTarget && (database.kind === 'postgres' || database.kind === 'mysql')
        ? describeTarget(deps, { ...database, kind: database.kind }, tenant)
        : describeSource(deps, database, tenant),
    ),
  'draft-target': (asks, { tenant }) =>
    withConnectionErrors('/target', async () => {
      if (await isMysql(deps, asks.target, tenant))
        throw invalid([
          {
            path: '/createTarget',
            code: 'unsupported',
            ...msg('deliver.unsupported', { setting: 'createTarget' }),
          },
        ]);
      return draftTarget(asks, (name, as) => deps.resolveSecret(name, tenant, as));
    }),
  'sample-rows': (asks, { tenant }) =>
    withConnectionErrors('/source/connection', () =>
      sampleRows(asks, (name, as) => deps.resolveSecret(name, tenant, as)),
    ),
  'preview-rows': ({ plan, table }, { tenant }) =>
    withConnectionErrors('/plan', () =>
      withPlan(deps, { tenant, no: 'check' }, plan, (run) => previewRows(run, table)),
    ),
  'inspect-plan': ({ plan }, { tenant }) => inspectPlan(deps, plan, tenant),
  'list-held': ({ no, planHash, load, query }, { tenant }) =>
    withLedger(deps, { tenant, no, planHash, load }, async (open) => {
      const { target, run } = open;
      if (!(await hasLedgerTable(target, 'quarantine'))) return { rows: [] };
      const { table, after, ...rest } = query;
      const rows = await listQuarantine(target, {
        run,
        ...rest,
        ...(table === undefined ? {} : { name: table }),
        ...(after === undefined ? {} : { after: nameOf(after) }),
      });
      return {
        rows: (await withOldKeys(open, rows)).map(({ name, sheetRow, ...row }) => ({
          ...row,
          table: name,
          ...(sheetRow && { place: { sheet: tablePlanOf(open.plan, name).from, row: sheetRow } }),
        })),
      };
    }),
  'fix-held': ({ no, planHash, row, values, ...settling }, { tenant }) =>
    withRun(deps, { tenant, no, planHash }, async (run) =>
      (await fixerOf(run, row.table, settling))(row, values),
    ),
  'retry-held': ({ no, planHash, rows, ...settling }, { tenant }) =>
    withRun(deps, { tenant, no, planHash }, async (run) => {
      const tried: Jobs['retry-held']['answers']['rows'] = [];
      // In the plan's order: a row that others refer to is written before them.
      for (const { name } of run.plan.tables) {
        const some = rows.filter(({ table }) => table === name);
        if (some.length === 0) continue;
        const fix = await fixerOf(run, name, settling);
        for (const row of some) tried.push({ ...row, ...(await fix(row, {})) });
      }
      const unknown = rows.filter(({ table }) => !run.plan.tables.some(({ name }) => name === table));
      return { rows: [...tried, ...unknown.map((row) => ({ ...row, kind: 'unknown' as const }))] };
    }),
  'waive-held': ({ no, planHash, rows, ...waiver }, { tenant }) =>
    withRun(deps, { tenant, no, planHash }, async ({ target, run }) => {
      const waived: HeldRowWaived[] = [];
      for (const row of rows)
        waived.push({ ...row, kind: await waiveRow(target, { run, ...nameOf(row) }, waiver) });
      return { rows: waived };
    }),
  'list-later-writes': ({ no, planHash, query }, { tenant }) =>
    withRun(deps, { tenant, no, planHash }, (run) => laterWritesOf(run, query)),
  'prove': (asks, { tenant }) =>
    withRun(deps, { tenant, no: asks.no, planHash: asks.planHash, load: loadName }, (run) =>
      prove(deps, { ...run, proving: { inService: asks.inService !== undefined } }, { ...asks, tenant }),
    ),
});
