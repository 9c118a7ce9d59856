import { runName } from '@perennial/connectors/database/ledger/run-name';
import { openSource } from '@perennial/connectors/database/open-source';
import type { CatalogPart } from '@perennial/connectors/database/ports';
import { introspect } from '@perennial/connectors/database/postgres/introspect';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { openNamed } from '@perennial/connectors/database/resolve-connection';
import { stagingArea } from '@perennial/connectors/database/staging/area';
import { tablesRead, tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import type { ConnectionName, Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { msg } from '@perennial/messages/message';
import { ApplicationFailure } from '@temporalio/activity';
import { mirrorUrl, refreshMirror } from './delivery/mirror.ts';
import type { StepDeps } from './deps.ts';
import { expandRun } from './expand-run.ts';
import { type Heartbeat, withHeartbeat } from './heartbeat.ts';
import { preparing } from './mapping/new-ids.ts';
import { isEarlierRun, readsAsBefore } from './reads-as-before.ts';
import { retryThroughOutage } from './retry-through-outage.ts';
import type { OpenRun, OpenTarget, Session } from './run-context.ts';
import { plannedTarget } from './target-info.ts';

/** With `table` or `tables` only the schemas of those tables of the plan are read, however many the databases have. */
export type RunRef = {
  tenant: string;
  no: string;
  planHash: string;
  load?: string;
  table?: string;
  tables?: string[];
  namesOnly?: true;
  skip?: readonly CatalogPart[];
};

/** For a step that needs no column that the plan pairs by name. Reading thousands of tables' schemas would add to the downtime. */
export const withoutSchemas = <Ref extends RunRef>(ref: Ref): Ref => ({
  ...ref,
  namesOnly: true,
  skip: ['sizes'],
});

/** For a step that is frequent or inside the freeze. It still reads the current catalogues, but not the parts that it does not use. */
export const skipping = <Ref extends RunRef>(ref: Ref, ...skip: CatalogPart[]): Ref => ({ ...ref, skip });

/** For a step that neither estimates work nor lists what the plan covers. Unchanged table definitions then come from a cache. */
export const withoutSurvey = <Ref extends RunRef>(ref: Ref): Ref => skipping(ref, 'sizes', 'features');

export const loadName = 'load';

/** Rehearsals write beside the real schema, or wherever the plan says. */
export const schemaOf = (plan: Plan, load: string): string => {
  // A MySQL target's `schema` is its database there.
  const schema = (plan.target.kind === 'postgres' && plan.target.schema) || 'public';
  return load === loadName ? schema : `${schema}_${load.replaceAll('-', '_')}`;
};

const connectionOf = (plan: Plan, load: string): ConnectionName =>
  load === loadName ? plan.target.connection : (plan.rehearsals?.connection ?? plan.target.connection);

const once = <T>(make: () => Promise<T>): (() => Promise<T>) => {
  let made: Promise<T> | undefined;
  return () => {
    made ??= make();
    return made;
  };
};

export const storedPlan = async (deps: StepDeps, ref: RunRef): Promise<Plan> => {
  const plan = await deps.planOf(ref.tenant, ref.planHash);
  if (plan === undefined)
    throw ApplicationFailure.nonRetryable(
      `the plan ${ref.planHash} of ${ref.no} is not in the store`,
      'notFound',
    );
  return plan;
};

/** Opens both databases of a run for one activity, and closes whatever was opened, however it ends. */
export const withRun = async <T>(
  deps: StepDeps,
  ref: RunRef,
  work: (run: OpenRun) => Promise<T>,
): Promise<T> => withPlan(deps, ref, await storedPlan(deps, ref), work);

/** Opens only the target, and reads no schema: the ledger outlasts a rehearsal's copy. */
export const withLedger = async <T>(
  deps: StepDeps,
  ref: RunRef,
  work: (target: OpenTarget) => Promise<T>,
): Promise<T> => withTarget(deps, ref, await storedPlan(deps, ref), work);

/**
 * Runs a step with heartbeats and retries it through outages, so `work` must be idempotent. `work` opens the
 * source with `withSource` and calls `reached` once all connections are up.
 */
export const stepOfTarget = <T>(
  deps: StepDeps,
  ref: RunRef,
  work: (target: OpenTarget, beats: Heartbeat, reached: () => void) => Promise<T>,
): Promise<T> =>
  withHeartbeat((beats) =>
    retryThroughOutage(
      beats.signal,
      async (reached) =>
        withTarget(deps, ref, await storedPlan(deps, ref), (target) =>
          work(target, beats, () => {
            beats.waits();
            reached();
          }),
        ),
      { away: () => beats.waits(msg('run.outage')), releaseSlot: deps.releaseSlot },
    ),
  );

/** Like `stepOfTarget`, with both databases open. */
export const stepOfRun = <T>(
  deps: StepDeps,
  ref: RunRef,
  work: (run: OpenRun, beats: Heartbeat) => Promise<T>,
): Promise<T> =>
  stepOfTarget(deps, ref, (target, beats, reached) =>
    withSource(target, (run) => {
      reached();
      return work(run, beats);
    }),
  );

/** `withRun` for a plan that is not stored, as when it is checked. */
export const withPlan = <T>(
  deps: Pick<StepDeps, 'resolveSecret'>,
  ref: Omit<RunRef, 'planHash'>,
  plan: Plan,
  work: (run: OpenRun) => Promise<T>,
): Promise<T> => withTarget(deps, ref, plan, (target) => withSource(target, work));

/** Opens the source as well, and closes it however the work ends. */
export const withSource = async <T>(target: OpenTarget, work: (run: OpenRun) => Promise<T>): Promise<T> => {
  const source = preparing(await openSource(target.plan.source, target.resolve, target.plan.queries, target));
  try {
    const only = target.only?.flatMap((table) => [...tablesRead(table)]);
    return await work(
      await expandRun({ ...target, source, sourceInfo: once(() => source.introspect(only, target.skip)) }),
    );
  } finally {
    // A failed close must not mask the result; the server ends any leftover session.
    await source.close().catch(() => undefined);
  }
};

const withTarget = async <T>(
  deps: Pick<StepDeps, 'resolveSecret'>,
  {
    tenant,
    no,
    load = loadName,
    namesOnly,
    skip,
    table,
    tables = table === undefined ? undefined : [table],
  }: Omit<RunRef, 'planHash'>,
  plan: Plan,
  work: (target: OpenTarget) => Promise<T>,
): Promise<T> => {
  const resolve = (name: ConnectionName, as?: 'folder'): Promise<string> =>
    deps.resolveSecret(name, tenant, as);
  const schema = schemaOf(plan, load);
  const only = tables && plan.tables.filter(({ name }) => tables.includes(name));
  const staging =
    plan.staging &&
    stagingArea(plan.staging, (name) => deps.resolveSecret(name, tenant), {
      tenant,
      no: no === 'check' ? undefined : no,
    });
  const isMirrored = plan.target.kind === 'mysql';
  const connection = (isMirrored && plan.staging?.connection) || connectionOf(plan, load);
  const urlOf = (): Promise<string> =>
    isMirrored ? mirrorUrl(plan, staging) : resolve(connectionOf(plan, load));
  const closing: (() => Promise<unknown>)[] = [];
  try {
    const connect = (): Promise<Session> =>
      openNamed(connection, urlOf, async (connectionString) => {
        const session = await openSession({ connectionString, name: `perennial ${no}`, schema });
        closing.push(() => session.end());
        return session;
      });
    const target = await connect();
    const [run, liveSchema] = [runName({ tenant, no, load }), schemaOf(plan, loadName)];
    // A run's steps refresh the mirror themselves.
    if (isMirrored && no === 'check') await refreshMirror({ plan, run, resolve, target, staging });
    return await work({
      plan,
      run,
      resolve,
      staging,
      target,
      url: urlOf,
      connect,
      schema,
      liveSchema,
      readsAsBefore: await readsAsBefore(deps, { tenant, no }, plan),
      isEarlierRun: () => isEarlierRun(deps, { tenant, no }),
      namesOnly,
      skip,
      targetInfo: once(
        async () =>
          (await plannedTarget({ plan, target, schema, liveSchema, run }, no === 'check')) ??
          introspect(target, schema, only?.flatMap(tablesWritten), skip),
      ),
      ...(only && { only }),
    });
  } finally {
    await Promise.allSettled(closing.map((close) => close()));
    // A failure must not mask the result. The next temporary database's creation drops what is left.
    await staging?.close().catch(() => undefined);
  }
};
