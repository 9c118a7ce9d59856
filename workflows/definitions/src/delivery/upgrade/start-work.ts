/** Starts the work that the state requires: steps, the rehearsal, waves, approvals and orders. */

import type { UpgradeRecord, WaveRun } from '@perennial/domain/delivery/upgrade/run/rules';
import { waveName } from '@perennial/domain/platform/flow/display/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import { labelOrId } from '@perennial/messages/labels';
import { msg, toField } from '@perennial/messages/plain';
import {
  getExternalWorkflowHandle,
  patched,
  proxyActivities,
  startChild,
  workflowInfo,
} from '@temporalio/workflow';
import { isAlreadyStarted, openApproval, signalApproval } from '../../platform/flow/approvals.ts';
import { backgroundTasks } from '../../platform/flow/background-tasks.ts';
import { describedChild, workflowDisplay } from '../../platform/flow/describe.ts';
import { isTerminated } from '../../platform/flow/is-terminated.ts';
import { failureOf } from '../../platform/flow/reason.ts';
import { workTracker } from '../../platform/flow/work-tracker.ts';
import { orderSignal, type SiteOrder, siteUpgradeWorkflow } from '../site-upgrade/contract.ts';
import type { SiteUpgradeInput } from '../site-upgrade/state.ts';
import { waveOrderSignal, waveWorkflow } from '../wave/contract.ts';
import type { WaveInput } from '../wave/state.ts';
import type { UpgradeRecordActivities, UpgradeStepActivities } from './activities.ts';
import { nextStep } from './advance.ts';
import { hasBegun } from './draft.ts';
import { stepKey } from './results.ts';
import type { PendingOrder, ReducerEvent, StepAnswer, StepName, WorkflowState } from './state.ts';
import { progressLabel } from './timeline.ts';

type Deps = {
  state: () => WorkflowState;
  dispatch: (event: ReducerEvent) => void;
  wake: () => void;
};

/** Short activities on the workflow's task queue. */
export const storeActivities = (state: WorkflowState): UpgradeRecordActivities =>
  proxyActivities<UpgradeRecordActivities>({
    startToCloseTimeout: '10s',
    retry: { initialInterval: '500ms', maximumInterval: '10s' },
    summary: progressLabel(state, workflowDisplay()),
    priority: { priorityKey: 2, fairnessKey: state.record.tenant.slice(0, 64) },
  });

export const startWork = ({ state, dispatch, wake }: Deps) => {
  const { workflowId, taskQueue } = workflowInfo();
  const { tenant, no } = state().record;
  const tasks = backgroundTasks(dispatch);
  /** Waves that are starting and cannot receive signals yet. 0 is the rehearsal. */
  const opening = new Set<number>();
  const open = async (wave: number, start: () => Promise<void>): Promise<undefined> => {
    opening.add(wave);
    await start();
    opening.delete(wave);
    wake();
  };
  const priority = { priorityKey: 3, fairnessKey: tenant.slice(0, 64) };
  const siteId = (site: string): string => `site-upgrade/${tenant}/${no}/${site}`;
  const waveId = (wave: number): string => `wave/${tenant}/${no}/${wave}`;

  const runStep = ({ step }: { key: string; step: StepName }): Promise<StepAnswer> => {
    const { planHash, waves, seq } = state().record;
    const steps = proxyActivities<UpgradeStepActivities>({
      // Derived from the workflow's queue, so that tests' queues stay isolated.
      taskQueue: taskQueue.replace(/-flow$/, '-io'),
      startToCloseTimeout: '10m',
      heartbeatTimeout: '45s',
      retry: { initialInterval: '1s', maximumInterval: '30s', maximumAttempts: 5 },
      summary: labelOrId(workflowDisplay().locale, 'upgradeStep', step),
      priority,
    });
    const of = { tenant, no, planHash, knownSeq: seq };
    return step === 'planSites'
      ? steps.planSites({ ...of, after: Math.max(0, ...waves.filter(hasBegun).map((w) => w.number)) })
      : steps[step](of);
  };
  const steps = workTracker(runStep, dispatch);

  /** The child survives continue-as-new and signals whichever run is current. */
  const startStaging = async (order: SiteOrder): Promise<void> => {
    const { terms, abort } = state().record;
    const site = terms.rehearsal;
    const args: SiteUpgradeInput = {
      tenant,
      upgrade: no,
      site,
      parent: { workflowId },
      isFree: true,
      order: abort ? { name: 'abort', by: abort.by, reason: abort.reason } : order,
    };
    try {
      const handle = await startChild(siteUpgradeWorkflow, {
        workflowId: siteId(site),
        args: [args],
        parentClosePolicy: 'ABANDON',
        workflowIdReusePolicy: 'ALLOW_DUPLICATE',
        searchAttributes: { Tenant: [tenant], Kind: [siteUpgradeWorkflow], Site: [site] },
        ...describedChild({ no, summary: summaryLine(no, site, waveName(0, workflowDisplay())) }),
        priority,
      });
      // Its final signal arrives first, so `lost` applies only if it sent none.
      void handle.result().then(
        () => dispatch({ type: 'lost', wave: 0, ...toField('reason', msg('upgrade.rehearsalSilent')) }),
        async (e: unknown) => {
          // The new workflow finds the site under way, and blocks it for a person.
          if (isTerminated(e) && patched('restart-lost-sites'))
            await open(0, () => startStaging({ name: 'begin' }));
          else dispatch({ type: 'lost', wave: 0, ...failureOf(e) });
        },
      );
    } catch (e) {
      if (!isAlreadyStarted(e)) throw e;
    }
  };

  const sitesOf = async (
    { planHash, rehearsedMs }: UpgradeRecord,
    { number: wave, parallel }: WaveRun,
  ): Promise<{ sites: string[]; names: string }> => {
    const {
      sites,
      names = sites.join(', '),
      endsAt,
    } = await storeActivities(state()).openWave({
      tenant,
      no,
      planHash,
      wave,
      parallel,
      at: Date.now(),
      ...(rehearsedMs === undefined ? {} : { rehearsedMs }),
    });
    if (endsAt !== undefined) dispatch({ type: 'wave-timed', wave, endsAt });
    return { sites, names };
  };

  const startWave = async (number: number): Promise<void> => {
    const { record } = state();
    const wave = record.waves.find((one) => one.number === number);
    if (!wave) return;
    const { name, parallel, soakMs, maxFailed } = wave;
    const { sites, names } = await sitesOf(record, wave);
    const args: WaveInput = {
      tenant,
      upgrade: no,
      sites,
      parent: { workflowId },
      wave: { number, name, parallel, soakMs, maxFailed },
    };
    try {
      const handle = await startChild(waveWorkflow, {
        workflowId: waveId(number),
        args: [args],
        parentClosePolicy: 'ABANDON',
        workflowIdReusePolicy: 'ALLOW_DUPLICATE',
        searchAttributes: { Tenant: [tenant], Kind: [waveWorkflow] },
        ...describedChild({
          no,
          summary: summaryLine(no, `${waveName(number, workflowDisplay())} ${name}`, names),
        }),
        priority,
      });
      void handle.result().catch((e: unknown) =>
        dispatch({
          type: 'lost',
          wave: number,
          ...(isTerminated(e) ? toField('reason', msg('upgrade.waveLost')) : failureOf(e)),
        }),
      );
    } catch (e) {
      if (!isAlreadyStarted(e)) throw e;
    }
  };

  const send = async ({ id, wave, order }: PendingOrder): Promise<ReducerEvent> => {
    // A staging site that has followed has no workflow. It ignores the repeated order.
    if (wave === 0 && order.name === 'rollback') await startStaging(order);
    const [target, signal] =
      wave === 0 ? [siteId(state().record.terms.rehearsal), orderSignal] : [waveId(wave), waveOrderSignal];
    await getExternalWorkflowHandle(target)
      .signal(signal, order)
      // A child that has ended has already reported that.
      .catch(() => undefined);
    return { type: 'sent', id };
  };

  const requestApproval = (approvalNo: string) => {
    const { record } = state();
    const approval = record.approvals.find((a) => a.no === approvalNo);
    if (!approval) return Promise.resolve({ type: 'approval-opened', no: approvalNo } as const);
    const { planHash, planVersion, customer = '', title, author } = record;
    const { gate, attempt, policy, at } = approval;
    const of = { tenant, no, planHash, planVersion, customer, title, author };
    return openApproval(approvalNo, () =>
      storeActivities(state()).draftUpgradeApproval({
        ...of,
        gate,
        attempt,
        policy,
        approval: approvalNo,
        openedAt: at,
      }),
    );
  };

  const startDue = (isContinuingAsNew: boolean): void => {
    const now = state();
    const { record, asking, tell, sending, rehearsal, epoch } = now;
    const step = nextStep(now);
    const mayBegin = !isContinuingAsNew && record.pausedAt === undefined;
    steps.reconcile(step ? [{ key: stepKey(now, step), step }] : [], mayBegin);
    if (rehearsal === 'running' && mayBegin)
      tasks.once(`rehearse/${epoch}`, () => open(0, () => startStaging({ name: 'again' })));
    if (record.staging === 'following' && record.outcome === undefined && mayBegin)
      tasks.once('follow', () => open(0, () => startStaging({ name: 'follow' })));
    const begun = record.waves.filter(hasBegun);
    for (const { number, sites } of begun)
      if (sites.open > 0) tasks.once(`wave/${number}`, () => open(number, () => startWave(number)));
    for (const one of sending) if (!opening.has(one.wave)) tasks.once(`send/${one.id}`, () => send(one));
    for (const approvalNo of asking)
      tasks.once(`requestApproval/${approvalNo}`, () => requestApproval(approvalNo));
    for (const one of tell)
      if (!asking.includes(one.no)) tasks.once(`tell/${one.command.id}`, () => signalApproval(tenant, one));
  };
  return { startDue, idle: (): boolean => steps.idle() && tasks.idle() };
};
