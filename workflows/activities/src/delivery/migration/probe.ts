import { isTunnelled } from '@perennial/connectors/database/link/dial';
import { inspectCapture } from '@perennial/connectors/database/probe/inspect-capture';
import { inspectTarget } from '@perennial/connectors/database/probe/inspect-target';
import { refusedQuery } from '@perennial/connectors/database/probe/refused-query';
import type { SourceFacts } from '@perennial/connectors/database/probe/source-facts';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { checkPlan } from '@perennial/domain/delivery/migration/check/check';
import { waves } from '@perennial/domain/delivery/migration/check/order';
import { tablesRead } from '@perennial/domain/delivery/migration/check/reads';
import type { CaptureFacts, PlanFacts } from '@perennial/domain/delivery/migration/check/rules';
import type { LoadFacts } from '@perennial/domain/delivery/migration/check/state';
import { caveatsOf } from '@perennial/domain/delivery/migration/coverage/summary';
import { targetLookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { fieldsOf } from '@perennial/domain/delivery/migration/report/fields';
import type { Finding } from '@perennial/domain/delivery/migration/run/rules';
import { withRemedy } from '@perennial/domain/input/advice';
import { msg } from '@perennial/messages/message';
import { capped, clippedEvidence } from '../../platform/flow/capped.ts';
import { targetFacts } from './delivery/earlier.ts';
import type { StepDeps } from './deps.ts';
import { expressionFacts } from './expression-facts.ts';
import type { Heartbeat } from './heartbeat.ts';
import { stepOfRun } from './open-run.ts';
import { markCurrentReads } from './reads-as-before.ts';
import { loadFacts } from './reload/earlier-loads.ts';
import type { OpenRun } from './run-context.ts';
import { recordScope } from './scope.ts';
import { stagingFacts } from './staging-facts.ts';
import { withTargetFacts } from './target-info.ts';
import { alteringTargetTriggers } from './target-triggers.ts';
import { textsOf } from './texts-of.ts';

/** Validates smoke, invariant and total queries now, so that they do not fail during the freeze. */
const refusedQueries = async (
  { plan, target }: OpenRun,
  roles: readonly string[],
): Promise<Record<string, string>> => {
  const asked: { path: string; sql: string; role?: string }[] = [
    ...((plan.target.kind === 'postgres' && plan.cutover?.smoke) || []).map(({ id: _, ...query }, i) => ({
      path: `/cutover/smoke/${i}/sql`,
      ...query,
    })),
    ...(plan.verify.invariants ?? []).map(({ target: sql }, i) => ({
      path: `/verify/invariants/${i}/target`,
      sql,
    })),
    ...(plan.verify.totals ?? []).flatMap(({ target: sql }, i) =>
      typeof sql === 'string' ? { path: `/verify/totals/${i}/target`, sql } : [],
    ),
  ];
  const refused: Record<string, string> = {};
  for (const { path, ...query } of asked) {
    // An unavailable role is reported separately.
    if (query.role !== undefined && !roles.includes(query.role)) continue;
    // The application's role gets its grants only after the load.
    const isPending = plan.application?.grants && query.role === plan.application.role;
    const why = await refusedQuery(target, isPending ? { sql: query.sql } : query);
    if (why !== undefined) refused[path] = why;
  }
  return refused;
};

const usesTunnel = async ({ plan: { source, target }, resolve }: OpenRun): Promise<boolean> =>
  isTunnelled(await resolve(target.connection)) ||
  (!isFileSource(source) && isTunnelled(await resolve(source.connection)));

const captureFacts = async (run: OpenRun, source: SourceFacts | undefined): Promise<CaptureFacts> => ({
  ...(source?.capture && { source: source.capture }),
  target: await inspectCapture(run.target, run.schema, writtenTables(run.plan)),
  targetTriggers: (await alteringTargetTriggers(run)).map(({ table, trigger, owned }) => ({
    name: `${table}.${trigger}`,
    owned,
  })),
});

/** Collects the facts about both databases that plan validation needs. */
export const factsOf = async (run: OpenRun, beats?: Heartbeat): Promise<PlanFacts & LoadFacts> => {
  const written = writtenTables(run.plan);
  const { tables } = await run.targetInfo();
  const parents = tables
    .filter((table) => written.includes(table.name))
    .flatMap((table) => table.foreignKeys.map((key) => key.table));
  const lookedUp = run.plan.tables.flatMap(targetLookupsOf).map(({ table }) => table);
  const [target, source] = await Promise.all([
    inspectTarget(run.target, run.schema, [...new Set([...written, ...parents, ...lookedUp])]),
    run.source.inspect?.([...new Set(run.plan.tables.flatMap((table) => [...tablesRead(table)]))]),
  ]);
  // The mirror has neither MySQL's checks nor its expressions.
  const ofEngine: PlanFacts = await (run.plan.target.kind === 'mysql'
    ? targetFacts(run)
    : expressionFacts(run, beats));
  return withTargetFacts(run, {
    ...(await stagingFacts(run)),
    capture: await captureFacts(run, source),
    ...((await usesTunnel(run)) && { tunnelled: true }),
    ...(await textsOf(run, beats)),
    ...ofEngine,
    refusedQueries: { ...ofEngine.refusedQueries, ...(await refusedQueries(run, target.roles)) },
    policed: { source: source?.policed ?? [], target: target.policed },
    ...(await loadFacts(run, target.rows)),
    seesLag: target.seesLag,
    ...(source && { sourceSees: source.sees }),
    targetRoles: target.roles,
    rights: { ...(source && { source: source.rights }), target: target.rights, ledger: target.ledger },
    ...(target.diskFree === undefined ? {} : { diskFree: target.diskFree }),
    ...(source?.indexes === undefined ? {} : { sourceIndexes: source.indexes }),
    ...(source?.changeLog === undefined ? {} : { changeLog: source.changeLog }),
    ...(source?.identities === undefined ? {} : { identities: source.identities }),
    ...(source?.blindTriggers === undefined ? {} : { blindTriggers: source.blindTriggers }),
    ...(source?.changeTriggers === undefined ? {} : { changeTriggers: source.changeTriggers }),
  });
};

/** One chunk. A table of unknown size counts as small: its batch hands it back if it is not. */
const maxSmallRows = 50_000;

/** A workflow for each table shows more, and is affordable for a few. A throttled table may wait for hours. */
const usesBatches = ({ tables, throttle }: Plan): boolean => tables.length > 10 && throttle === undefined;

/** Re-validates the plan against the databases when the run starts. Any error blocks the run. */
export const probe =
  (deps: StepDeps): MigrationStepActivities['probe'] =>
  (of) =>
    stepOfRun(deps, of, async (run, beats) => {
      const [source, target] = await Promise.all([run.sourceInfo(), run.targetInfo()]);
      // Use the unexpanded plan, so that the paths in findings match what its author wrote.
      const plan = (await deps.planOf(of.tenant, of.planHash)) ?? run.plan;
      const checked = checkPlan(plan, source, target, await factsOf(run, beats));
      const errors = checked.filter((f) => f.level === 'error');
      const findings = errors.map(
        ({ path, code, ...finding }): Finding => ({
          id: `plan.${code}${path.replaceAll('/', '.')}`,
          verdict: 'failed',
          ...clippedEvidence(msg('list.labelled', { name: path, cause: withRemedy(finding) })),
        }),
      );
      if (errors.length > 0) return { verdict: 'failed', findings: capped(findings) };
      await recordScope(deps, of, run, caveatsOf(checked));
      await markCurrentReads(deps, of);
      const fields = fieldsOf(plan, source, target);
      await deps.reports.note(of.tenant, of.no, [
        { load: 'source', part: 'fields', table: '', at: Date.now(), checks: [], fields },
      ]);
      const sizes = new Map(source.tables.map(({ name, rows }) => [name, rows]));
      const level = new Map(
        waves(run.plan, target).flatMap((names, wave) => names.map((name): [string, number] => [name, wave])),
      );
      return {
        verdict: 'passed',
        findings,
        tables: run.plan.tables.map(({ name, from }) => {
          const rows = sizes.get(from) ?? -1;
          const isSmall = usesBatches(run.plan) && rows <= maxSmallRows;
          return { name, wave: level.get(name) ?? 0, rows, ...(isSmall ? { small: true } : {}) };
        }),
      };
    });
