/** A source, a target owned by an ordinary user, and a drafted run between them, step by step. */

import * as mysql from '@perennial/connectors/database/mysql/session';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import type { TestMariadb } from '@perennial/connectors/testing/mariadb';
import type { TestPostgres } from '@perennial/connectors/testing/postgres';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { draftPlan } from '@perennial/domain/delivery/migration/draft/draft';
import { withSuggestedEncodings } from '@perennial/domain/delivery/migration/draft/text-settings';
import type { Jobs } from '@perennial/domain/delivery/migration/job/rules';
import { parsePlan } from '@perennial/domain/delivery/migration/plan/read';
import type { Plan, Source } from '@perennial/domain/delivery/migration/plan/rules';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { selectionOf } from '@perennial/domain/delivery/migration/target/selection';
import { statementsOf } from '@perennial/domain/delivery/migration/target/statements';
import { jobHandlers } from '../../migration-job/handlers.ts';
import { copyActivities, migrationSteps } from '../create.ts';
import type { StepDeps } from '../deps.ts';
import { asActivity } from './as-activity.ts';

export type Database = {
  kind: Source['kind'];
  url: string;
  /** Of a target: the server of `staging: built-in`. */
  stagingUrl?: string;
  /** Runs a script. Returns the rows of its last statement, with `|` between values. */
  sql: (script: string) => Promise<string[]>;
};

let count = 0;

const scripted = async (
  script: string,
  run: (sql: string) => Promise<(string | null)[][]>,
): Promise<string[]> => {
  let rows: (string | null)[][] = [];
  for (const statement of statementsOf(script)) rows = await run(statement);
  return rows.map((row) => row.map((value) => value ?? 'NULL').join('|'));
};

export const aPostgres = async (server: TestPostgres, script = ''): Promise<Database> => {
  const name = `db${++count}_${process.pid}`;
  const at = (connectionString: string) => async (sql: string) => {
    const client = await openSession({ connectionString, name: 'test', schema: 'public' });
    return scripted(sql, (statement) => textRows(client, statement)).finally(() => client.end());
  };
  await at(server.url)(`CREATE ROLE ${name} LOGIN PASSWORD 'secret'; CREATE DATABASE ${name} OWNER ${name}`);
  const url = `postgres://${name}:secret@${new URL(server.url).host}/${name}`;
  await at(url)(script);
  return { kind: 'postgres', url, sql: at(url) };
};

export const aMariadb = async (server: TestMariadb, script: string): Promise<Database> => {
  const name = `db${++count}_${process.pid}`;
  const at = (url: string) => async (sql: string) => {
    const { client } = await mysql.openSession(url);
    const run = (statement: string) => mysql.textRows(client, statement);
    return scripted(`SET SESSION TRANSACTION READ WRITE; ${sql}`, run).finally(() =>
      mysql.endSession(client),
    );
  };
  await at(server.url())(`CREATE DATABASE ${name} CHARACTER SET utf8mb4`);
  await at(server.url(name))(script);
  return { kind: 'mysql', url: server.url(name), sql: at(server.url(name)) };
};

type Steps = ReturnType<typeof migrationSteps>;
type Step = Exclude<keyof Steps, 'copyTables' | 'verifyTables'>;

/** Every method returns the findings of its steps. */
export type DraftedRun = {
  /** May be replaced before the first step. */
  plan: Plan;
  text: string;
  measured: Measured[];
  /** The row counts that steps have returned to the workflow. */
  accounts: NonNullable<StepResult['accounts']>;
  /** For jobs about this run. */
  asking: {
    jobs: ReturnType<typeof jobHandlers>;
    of: { no: string; planHash: string };
    job: { tenant: string; id: string };
  };
  step: (...steps: Step[]) => Promise<string[]>;
  stepWith: (
    step: Step,
    input: { deadlineAt?: number; rollbackFence?: number; load?: string; reloads?: number },
  ) => Promise<string[]>;
  /** `afterTable` runs after each table was copied. */
  rehearse: (afterTable?: (name: string) => Promise<unknown>) => Promise<string[]>;
  /** Like `rehearse`, but keeps the scratch copy. */
  copyRehearsal: (afterTable?: (name: string) => Promise<unknown>) => Promise<string[]>;
  load: (afterTable?: (name: string) => Promise<unknown>) => Promise<string[]>;
  /** The steps inside the freeze, with the source left writable. */
  cutOver: () => Promise<string[]>;
  /** `migrate prove --deep`; `inService` is for a run that has been cut over. */
  prove: (inService?: boolean) => Promise<Jobs['prove']['answers']>;
};

const runs = new Map<string, DraftedRun>();

/** Drafts as `migrate init` does, with `--create-target` if the target has no tables. `written` replaces the draft. */
export const draftedRun = async (
  from: Pick<Database, 'kind' | 'url'>,
  to: Database,
  schema = 'public',
  written?: string,
): Promise<DraftedRun> => {
  const deps: StepDeps = {
    planOf: async () => run.plan,
    resolveSecret: async (name) =>
      (name === 'built-in' && to.stagingUrl) || (name === 'env:OLD' ? from.url : to.url),
    reports: {
      note: async (_tenant, _no, measured) => void run.measured.push(...measured),
      measured: async () => run.measured,
      sources: async (_scope, no) => {
        const plan = runs.get(no)?.plan;
        if (!plan) return undefined;
        return {
          run: { no, customer: 'acme', author: { id: 'ann', name: 'Ann' } },
          plans: new Map([[ref.planHash, plan]]),
          events: [],
          approvals: [],
          measured: [],
          issues: [],
          faults: [],
        };
      },
      seal: () => Promise.reject(new Error('no report in this test')),
    },
  };
  const [jobs, steps, copying] = [jobHandlers(deps), migrationSteps(deps), copyActivities(deps)];
  const job = { tenant: 'test', id: 'job' };
  const source = {
    kind: from.kind,
    connection: 'env:OLD',
    ...(from.kind === 'files' && ({ encoding: 'utf-8' } as const)),
  } as const;
  const isMysql = to.kind === 'mysql';
  const target = {
    kind: isMysql ? 'mysql' : 'postgres',
    connection: 'env:NEW',
    ...(!isMysql && { schema }),
  } as const;
  const old = await jobs.introspect({ database: source }, job);
  const isEmpty =
    !isMysql && (await to.sql(`SELECT FROM pg_tables WHERE schemaname = '${schema}'`)).length === 0;
  const created = isEmpty
    ? await jobs['draft-target'](
        { source: withSuggestedEncodings(source, old), target, ...selectionOf(old) },
        job,
      )
    : undefined;
  const fresh = created?.target ?? (await jobs.introspect({ database: target, asTarget: true }, job));
  const { text } = draftPlan(old, fresh, { source, target, ...(created && { created }) });
  const ref = { tenant: 'test', no: `M-${++count}`, planHash: 'a'.repeat(64), fence: 1, late: false };
  const take = async (names: readonly Step[], more: object = {}): Promise<string[]> => {
    const found: string[] = [];
    for (const name of names) {
      const of = { ...ref, load: 'load', ...more } as Parameters<Steps[Step]>[0] & never;
      const { verdict, findings, accounts = [] } = await asActivity(() => steps[name](of));
      run.accounts.push(...accounts);
      if (verdict !== 'passed') found.push(`${name} ${verdict}`, ...findings.map(({ evidence }) => evidence));
    }
    return found;
  };
  const copy = async (
    load: string,
    first: Step,
    then: Step[],
    afterTable?: (name: string) => Promise<unknown>,
  ) => {
    const found = await take([first], { load });
    if (found.length > 0) return found;
    for (const { name: table } of run.plan.tables) {
      const of = { ...ref, load, table, attempt: 1 };
      let { done } = await asActivity(() => copying.planTable(of));
      while (!done) ({ done } = await asActivity(() => copying.copyLane({ ...of, lane: 0, chunks: 10 })));
      await afterTable?.(table);
    }
    found.push(...(await take(then)));
    for (const { name: table } of run.plan.tables)
      found.push(...(await take(['verifyTable'], { load, table })));
    return [...found, ...(await take(['verifyInvariants'], { load }))];
  };
  const parsed = parsePlan(written ?? text);
  if (!('plan' in parsed)) throw new Error(JSON.stringify(parsed));
  if (written) parsed.plan = { ...parsed.plan, source: { ...parsed.plan.source, ...source }, target };
  const run: DraftedRun = {
    plan: parsed.plan,
    text,
    measured: [],
    accounts: [],
    asking: { jobs, of: ref, job },
    step: (...names) => take(names),
    stepWith: (name, input) => take([name], input),
    copyRehearsal: (afterTable) => copy('rehearsal-1', 'prepareRehearsal', [], afterTable),
    rehearse: async (afterTable) => [
      ...(await run.copyRehearsal(afterTable)),
      ...(await take(['endRehearsal'], { load: 'rehearsal-1' })),
    ],
    load: (afterTable) => copy('load', 'startDelta', ['applyDelta'], afterTable),
    prove: (inService) =>
      jobs.prove({ ...ref, deep: true, ...(inService && { inService: { ended: false } }) }, job),
    cutOver: () =>
      take(['lastDelta', 'verifyTouched', 'verifyInvariants', 'setSequences', 'startReverse'], {
        frozen: true,
      }),
  };
  runs.set(ref.no, run);
  return run;
};
