/** The steps of a drill's workflow. The drill's state is in the store, so each is safe to repeat. */

import type { DrillProgress } from '@perennial/definitions/prevention/drill/contract';
import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import type { Job } from '@perennial/domain/platform/background/rules';
import type { CheckRequest, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { approvalFor } from '@perennial/store/platform/approval/find';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import { costOfWork } from '../../../contracts/entitlement/queries/cost-of-work.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { draftOf } from '../../protection/actions/signature.ts';
import { systemScope } from '../../protection/actions/ticket.ts';
import { type Drill, drill as type } from '../records.ts';
import { planApproval } from '../rules/approvals.ts';
import { checkOf, inputsOf, readStep, stepsOf } from '../rules/checks.ts';
import { cleanUp, type Outcome } from '../rules.ts';
import { drillSummary } from '../summary.ts';

export type RunCheck = (request: CheckRequest, inputs?: string[]) => Promise<ProbeResult>;

/** A workflow that was lost is started again within this time. */
const restartMs = 3_600_000;

const approvalOf = async ({ store }: UseCaseDeps, drill: Drill) => {
  const { tenant, no, siteName: site, plan, openedBy, openedAt } = drill;
  const number = `${no}.restore.1`;
  const cost = await costOfWork(store, systemScope(tenant), drill);
  const draft = await store.approvals.completeDraft({
    ...draftOf(
      { ...planApproval(drill), summary: drillSummary(drill, cost) },
      `${site} · ${no}`,
      (t) =>
        plan.manual
          ? t('drill.confirmManual', { no, site })
          : t('drill.approve', { no, site, scratch: plan.scratch }),
      openedAt,
    ),
    author: { id: openedBy, name: await nameOf(store, systemScope(tenant), openedBy) },
    no: number,
    attempt: 1,
    seq: 0,
    workflow: { id: approvalWorkflowId(tenant, number) },
  });
  return pendingApproval(draft);
};

/** Starts the drill if the store has its approval. No signal can start it without one. */
export const loadDrill = async (deps: UseCaseDeps, job: Job): Promise<DrillProgress | undefined> => {
  const { store } = deps;
  const scope = systemScope(job.tenant);
  // Before the read, so that the wake-up of a later cancellation is not overwritten.
  await store.jobs.setDue('drill', job, deps.now() + restartMs);
  const found = await store.drills.get(scope, job.id);
  if (!found) return undefined;
  const decision = (await approvalFor(store, planApproval(found)))?.state ?? 'pending';
  const drill =
    (await store.drills.update(scope, job.id, (old) =>
      decision === 'approved' && old.state === 'awaitingApproval' && !old.cancelling
        ? { record: { ...old, state: 'running' }, action: 'started' }
        : undefined,
    )) ?? found;
  const { site, customer, state, cancelling, plan, targets } = drill;
  return {
    site,
    customer,
    targets,
    steps: state === 'running' ? stepsOf(plan).map(({ name: _, ...step }) => step) : [],
    approval:
      state === 'awaitingApproval' && decision === 'pending' && !cancelling
        ? await approvalOf(deps, drill)
        : undefined,
    display: await vendorDisplays(store)(job.tenant),
  };
};

/** Returns the stored outcome of a step that has already run. Only an unconfirmed clean-up runs again. */
export const runDrillStep = async (
  { store, now }: UseCaseDeps,
  run: RunCheck,
  { tenant, id: no }: Job,
  id: string,
): Promise<Outcome> => {
  const scope = systemScope(tenant);
  const doneIn = (drill: Drill | undefined) =>
    drill?.steps.find((one) => one.id === id && (id !== cleanUp || one.outcome === 'passed'));
  const drill = await store.drills.get(scope, no);
  const step = drill && stepsOf(drill.plan).find((one) => one.id === id);
  if (
    !step ||
    drill.plan.manual ||
    drill.state !== 'running' ||
    doneIn(drill) ||
    (drill.cancelling && id !== cleanUp)
  )
    return doneIn(drill)?.outcome ?? 'inconclusive';
  const startedAt = now();
  const result = await run(
    { tenant, site: drill.site, check: checkOf(drill.plan, step) },
    inputsOf(drill.plan, step, no),
  );
  const ran = { ...step, ...readStep(result), startedAt, endedAt: now() };
  const saved = await store.drills.update(scope, no, (old) =>
    doneIn(old) || !type.isOpen(old)
      ? undefined
      : {
          record: { ...old, steps: [...old.steps.filter((one) => one.id !== id), ran] },
          action: 'step-ended',
          changes: [{ path: `/steps/${id}`, old: null, new: ran.outcome }],
        },
  );
  return doneIn(saved)?.outcome ?? 'inconclusive';
};
