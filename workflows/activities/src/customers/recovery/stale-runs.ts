/**
 * Keeps a workflow that has gone back in time away from the customer's systems: one that was reset, or restored with
 * Temporal from an older dump. It is terminated before its step runs, and then restarted from the store like any lost one.
 */

import type { Phase } from '@perennial/domain/delivery/migration/plan/rules';
import type { Positioned } from '@perennial/domain/platform/flow/interruption/rules';
import { scopeOf } from '@perennial/features/customers/recovery/context';
import type { Store } from '@perennial/features/store';
import { cachedById } from '@perennial/store/core/lru-cache';
import { parseWorkflowId } from '@perennial/temporal/ids';
import { type Execution, lineageOf } from '@perennial/temporal/lineage';
import { terminate } from '@perennial/temporal/terminate';
import { ApplicationFailure, Context } from '@temporalio/activity';
import { origin } from '../../origin.ts';

type Runs = Pick<Store, 'migrations' | 'upgrades' | 'siteUpgrades'>;
type Activities = Record<string, (input: never) => Promise<unknown>>;

const lineages = cachedById(2_000, (keys) =>
  Promise.all(
    keys.map(async (key) => [key, await lineageOf(Context.current().client, JSON.parse(key))] as const),
  ),
);

const lineage = async ({ workflowId, runId }: Execution) => {
  const key = JSON.stringify({ workflowId, runId });
  return (await lineages([key])).get(key);
};

const pastCopying: readonly Phase[] = [
  'reconciliation',
  'delta',
  'go-no-go',
  'cut-over',
  'smoke',
  'hypercare',
];

const isBehind = async (
  store: Runs,
  { workflowId, runId }: Execution,
  { knownSeq }: Positioned,
): Promise<boolean> => {
  const id = parseWorkflowId(workflowId);
  if (!id) return false;
  const { kind, no } = id;
  const scope = scopeOf(id.tenant);
  if (kind === 'copy-table') {
    const run = await store.migrations.get(scope, no);
    return run !== undefined && (run.outcome !== undefined || pastCopying.includes(run.phase));
  }
  if (knownSeq === undefined) return false;
  const stored = await (kind === 'site-upgrade'
    ? store.siteUpgrades.get(scope, no, workflowId.slice(workflowId.lastIndexOf('/') + 1))
    : store[kind === 'migration' ? 'migrations' : 'upgrades'].get(scope, no));
  if (!stored || stored.seq <= knownSeq) return false;
  // The workflow may have stored those events itself, after it scheduled the step.
  const current = await Context.current()
    .client.workflow.getHandle(workflowId, runId)
    .query<{ seq: number }>('record');
  return stored.seq > current.seq;
};

const stop = async (runs: Execution[], reason: string): Promise<never> => {
  for (const run of runs) await terminate(Context.current().client, run, reason);
  throw ApplicationFailure.nonRetryable(reason, 'workflow.stale');
};

/** The same activities, each of which first checks its workflow. */
export const unlessStale = (store: Runs, activities: Activities): Activities =>
  Object.fromEntries(
    Object.entries(activities).map(([name, activity]) => [
      name,
      async ({ knownSeq, ...input }: Positioned) => {
        const run = origin();
        const { isReset, parent } = (await lineage(run)) ?? {};
        if (isReset) return stop([run], `Stopped before ${name}: the workflow was reset.`);
        // A site loads its current record, but the order that it was started with may be an old one.
        if (name === 'openSite' && parent && (await lineage(parent))?.isReset)
          return stop([parent, run], `Stopped before ${name}: ${parent.workflowId} was reset.`);
        if (await isBehind(store, run, { knownSeq }))
          return stop([run], `Stopped before ${name}: the workflow is behind the store.`);
        return activity(input as never);
      },
    ]),
  );
