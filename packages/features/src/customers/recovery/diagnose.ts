/** Decides whether a workflow can still move its record forward. Changes nothing. */

import { holdsSite, isSiteOver } from '@perennial/domain/delivery/upgrade/site/rules';
import { isSameRecord } from '@perennial/domain/platform/flow/identity/rules';
import type { Fault } from '@perennial/store/platform/watchdog/port';
import { readHistory } from '@perennial/temporal/history';
import { type Inspection, inspectWorkflow } from '@perennial/temporal/inspect';
import { lineageOf } from '@perennial/temporal/lineage';
import { askedReportOf } from './compare-report.ts';
import { type Reconciling, scopeOf, siteOf, type Workflow } from './context.ts';
import { type Kind, kinds } from './kinds.ts';
import type { Versioned } from './replay-projections.ts';
import { restartWaves } from './restart-run.ts';

export type Diagnosis = { fault?: Fault | undefined; run?: Inspection | undefined };

/** `isVerified`: the run's history was compared recently, and need not be read again. */
type Diagnose = (
  context: Reconciling,
  workflow: Workflow,
  isVerified: (run: Inspection) => boolean,
) => Promise<Diagnosis>;

const faultOf = (run: Inspection | undefined): Fault | undefined => {
  if (!run) return 'missing';
  if (run.status === 'running') return run.trouble;
  return run.status === 'completed' ? 'ended' : run.status;
};

const isReset = async ({ client }: Reconciling, { workflowId, runId }: Inspection): Promise<boolean> =>
  (await lineageOf(client, { workflowId, runId })).isReset;

const ofRecord =
  <R extends Versioned, P extends { record: R }>({ projector, isOpen }: Kind<R, P>): Diagnose =>
  async (context, { workflowId, tenant, no }, isVerified) => {
    const { store, client } = context;
    // The store before Temporal: a healthy workflow can then only seem ahead.
    const stored = await projector.stored(store, scopeOf(tenant), no);
    if (await store.starts.isQueued(workflowId)) return {};
    const run = await inspectWorkflow(client, workflowId);
    if (!stored) return { run, fault: run?.trouble };
    if (run?.status !== 'running' && !(await isOpen(stored, store))) return {};
    const fault = faultOf(run);
    if (!run || (!fault && isVerified(run))) return { run, fault };
    const { input, projections } = await readHistory<{ record: R; carried?: { record: R } }, P>(client, {
      workflowId,
      activity: projector.activity,
      onlyLatestRun: true,
    });
    if (!isSameRecord(stored, input.record)) return { run, fault: 'foreign' };
    if (fault) return { run, fault };
    const { seq } = (projections.at(-1)?.projection ?? input.carried ?? input).record;
    return stored.seq > seq || (await isReset(context, run)) ? { run, fault: 'behind' } : { run };
  };

const ofUpgrade: Diagnose = async (context, workflow, isVerified) => {
  const own = await ofRecord(kinds.upgrade)(context, workflow, isVerified);
  if (own.fault || !own.run) return own;
  const record = await context.store.upgrades.get(scopeOf(workflow.tenant), workflow.no);
  const lostWaves = record ? await restartWaves({ ...context, dryRun: true }, record) : [];
  return lostWaves.length > 0 ? { ...own, fault: 'missing' } : own;
};

const ofSite: Diagnose = async (context, { workflowId, tenant, no }, isVerified) => {
  const stored = await context.store.siteUpgrades.get(scopeOf(tenant), no, siteOf(workflowId));
  const run = await inspectWorkflow(context.client, workflowId);
  if (run?.status === 'running')
    return !run.trouble && !isVerified(run) && (await isReset(context, run))
      ? { run, fault: 'behind' }
      : { run, fault: run.trouble };
  if (!stored || isSiteOver(stored) || stored.state === 'planned') return {};
  // A site that takes a command before its turn completes its workflow again.
  return run?.status === 'completed' && !holdsSite(stored) ? {} : { run, fault: faultOf(run) };
};

/** When such a workflow has ended, its parent, its Schedule or the relay takes over. */
const ofOther: Diagnose = async ({ client }, { workflowId }) => {
  const run = await inspectWorkflow(client, workflowId);
  return { run, fault: run?.trouble };
};

const ofReport: Diagnose = async (context, workflow, isVerified) => {
  const isAsked = (await askedReportOf(context, workflow)) !== undefined;
  const { run, fault } = await ofOther(context, workflow, isVerified);
  return { run, fault: isAsked ? faultOf(run) : fault };
};

const byKind: Record<string, Diagnose> = {
  'ticket': ofRecord(kinds.ticket),
  'approval': ofRecord(kinds.approval),
  'migration': ofRecord(kinds.migration),
  'upgrade': ofUpgrade,
  'site-upgrade': ofSite,
  'quarterly-report': ofReport,
};

export const diagnose: Diagnose = (context, workflow, isVerified) =>
  (byKind[workflow.kind] ?? ofOther)(context, workflow, isVerified);
