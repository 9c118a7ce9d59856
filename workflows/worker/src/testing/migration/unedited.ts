/** A run of the plan that `migrate init` drafts, through the real workflow. Only the countdown is shortened. */
import { randomUUID } from 'node:crypto';
import type { TestDatabase } from '@perennial/activities/delivery/migration/testing/least-privileged';
import { jobHandlers } from '@perennial/activities/delivery/migration-job/handlers';
import { draftPlan } from '@perennial/domain/delivery/migration/draft/draft';
import { parsePlan } from '@perennial/domain/delivery/migration/plan/read';
import type { Plan, Source, Target } from '@perennial/domain/delivery/migration/plan/rules';
import type { Gate } from '@perennial/domain/delivery/migration/run/rules';
import { selectionOf } from '@perennial/domain/delivery/migration/target/selection';
import type { Scope } from '@perennial/domain/scope/rules';
import type { FlowWorld } from '../flow-world.ts';
import { openWholeRun } from './whole-run.ts';

export type Drafting = { createTarget?: boolean; edit?: (plan: Plan) => Plan };

/** `secrets`: those that the workers of `world` resolve. */
export const openDrafted = async (
  world: FlowWorld,
  secrets: Map<string, string>,
  [old, fresh]: [Pick<TestDatabase, 'engine' | 'url'>, Pick<TestDatabase, 'url'>],
  { createTarget = false, edit = (plan) => plan }: Drafting = {},
) => {
  const source: Source = { kind: old.engine, connection: `secret:${randomUUID()}` };
  const target: Target = { kind: 'postgres', connection: `secret:${randomUUID()}` };
  secrets.set(source.connection, old.url).set(target.connection, fresh.url);
  const jobs = jobHandlers({
    planOf: async () => undefined,
    resolveSecret: async (name) => secrets.get(name) ?? '',
    reports: world.store.migrationReports,
  });
  const of = { tenant: 'test', id: 'draft' };
  const { views = [], ...tables } = await jobs.introspect({ database: source }, of);
  const from = { ...tables, tables: [...tables.tables, ...views] };
  const created = createTarget
    ? await jobs['draft-target']({ source, target, ...selectionOf(from) }, of)
    : undefined;
  const to = created?.target ?? (await jobs.introspect({ database: target, asTarget: true }, of));
  const { text } = draftPlan(from, to, {
    source,
    target,
    site: 'acme-shanghai',
    ...(created && { created }),
  });
  const read = parsePlan(text.replace('countdownMs: 10m', 'countdownMs: 1'));
  if ('faults' in read) throw new Error(JSON.stringify(read.faults));
  const plan = edit(read.plan);
  const run = await openWholeRun(world, plan);

  /** The checks of `migrate prove --deep` that have not passed. */
  const disproofs = async (): Promise<string[]> => {
    const { phase } = await run.record();
    const asks = { ...run.of, deep: true, ...(phase === 'hypercare' && { inService: { ended: false } }) };
    const { results } = await run.ask({ kind: 'prove', asks });
    return results.flatMap(({ verdict, id, evidence }) =>
      verdict === 'passed' ? [] : [`${id}: ${evidence}`],
    );
  };
  const toGo = async (): Promise<void> => {
    await run.say('start', {});
    await run.sign('load');
    await run.until('the go/no-go', ({ phase }) => phase === 'go-no-go');
  };
  const cutOver = async (): Promise<void> => {
    await run.sign('go-no-go');
    await run.say('cutover', { checklist: ['backup'] });
    await run.until('the new system in service', ({ phase }) => phase === 'hypercare');
  };
  const rollBack = async (): Promise<void> => {
    await run.say('rollback', { reason: 'test' });
    await run.until('the rollback', ({ state }) => state === 'rolled-back');
  };
  const scope: Scope = {
    tenant: (await run.record()).tenant,
    actor: { id: 'system', kind: 'system', role: 'system' },
    requestId: 'test',
  };
  const statement = async (gate: Gate): Promise<string | undefined> =>
    (await world.store.approvals.get(scope, `${run.no}.${gate}.1`))?.statement.en;
  const report = async () => (await world.store.migrationReports.read(scope, run.no))?.report;
  return { ...run, plan, statement, report, disproofs, toGo, cutOver, rollBack };
};
