/** One wave: starts its sites, limits their concurrency and stops when too many fail. */

import { waveName } from '@perennial/domain/platform/flow/display/rules';
import { inParts, joined, type Part } from '@perennial/domain/platform/flow/parts/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import { english } from '@perennial/messages/plain';
import {
  CancellationScope,
  continueAsNew,
  defineSignal,
  getExternalWorkflowHandle,
  patched,
  setHandler,
  startChild,
  workflowInfo,
} from '@temporalio/workflow';
import { isAlreadyStarted } from '../../platform/flow/approvals.ts';
import { backgroundTasks } from '../../platform/flow/background-tasks.ts';
import { describedChild, workflowDisplay } from '../../platform/flow/describe.ts';
import { system } from '../../platform/flow/draft.ts';
import { eventLoop } from '../../platform/flow/event-loop.ts';
import { isTerminated } from '../../platform/flow/is-terminated.ts';
import { reasonOf } from '../../platform/flow/reason.ts';
import {
  orderSignal,
  type SiteOrder,
  type SiteStatusReport,
  type SiteUpgradeResult,
  siteSignal,
  siteUpgradeWorkflow,
} from '../site-upgrade/contract.ts';
import type { SiteUpgradeInput } from '../site-upgrade/state.ts';
import { apply, initialState, isOpen, needsSlots, nextDeadline } from './apply.ts';
import { type WaveOrder, waveOrderSignal, waveSignal } from './contract.ts';
import { currentDetails } from './details.ts';
import type { ReducerEvent, WaveInput, WorkflowState } from './state.ts';

/** Each site adds about 15 history events. */
const historyLimit = 600;

export const wave = (input: WaveInput, ...parts: Part[]): Promise<void> => {
  const rootScope = CancellationScope.current();
  return CancellationScope.nonCancellable(() => run(joined(input, parts), rootScope));
};

const run = async (input: WaveInput, rootScope: CancellationScope): Promise<void> => {
  const { tenant, upgrade, wave: terms, sites, parent } = input;
  const { workflowId } = workflowInfo();
  const waveLabel = waveName(terms.number, workflowDisplay());
  const { state, dispatch, runLoop } = eventLoop<WorkflowState, ReducerEvent>(
    input.carried ?? initialState(input, Date.now()),
    {
      apply,
      nextDeadline,
      details: (carried) => currentDetails(upgrade, carried),
      attributes: ({ record }) => ({ Phase: [record.told.blocked ? 'blocked' : record.told.state] }),
      name: `${upgrade} ${waveLabel}`,
      historyLimit,
    },
  );
  setHandler(defineSignal<[SiteStatusReport]>(siteSignal), (report) => dispatch({ type: 'site', report }));
  setHandler(defineSignal<[WaveOrder]>(waveOrderSignal), (order) => dispatch({ type: 'order', order }));
  const tasks = backgroundTasks(dispatch);
  // Cancelling a wave aborts its upgrade, since the later waves depend on it.
  rootScope.cancelRequested.catch(() => {
    dispatch({
      type: 'order',
      order: { name: 'abort', by: system, reason: english('run.cancelledInTemporal') },
    });
    tasks.once('cancel', async () => {
      await getExternalWorkflowHandle(parent.workflowId)
        .cancel()
        // The upgrade may have ended.
        .catch(() => undefined);
      return undefined;
    });
  });
  const idOf = (site: string): string => `site-upgrade/${tenant}/${upgrade}/${site}`;

  // Before the patch, a wave within its concurrency limit had no slots, and so could not hold back a site.
  const isFree =
    !needsSlots(terms, sites.length) || (sites.length <= terms.parallel && !patched('slots-in-small-waves'));

  /** The child survives continue-as-new and signals its outcome. Returns false if it was already running. */
  const start = async (site: string, order: SiteOrder): Promise<boolean> => {
    const args: SiteUpgradeInput = { tenant, upgrade, site, parent: { workflowId }, isFree, order };
    try {
      const handle = await startChild(siteUpgradeWorkflow, {
        workflowId: idOf(site),
        args: [args],
        parentClosePolicy: 'ABANDON',
        workflowIdReusePolicy: 'ALLOW_DUPLICATE',
        searchAttributes: { Tenant: [tenant], Kind: [siteUpgradeWorkflow], Site: [site] },
        ...describedChild({ no: upgrade, summary: summaryLine(upgrade, site, `${waveLabel} ${terms.name}`) }),
        priority: { priorityKey: 3, fairnessKey: tenant.slice(0, 64) },
      });
      // A fallback: the child's final signal arrives first.
      void handle.result().then(
        (result: SiteUpgradeResult) =>
          dispatch({
            type: 'ended',
            site,
            ...(result.outcome === undefined ? {} : { outcome: result.outcome }),
          }),
        async (e: unknown) => {
          // The new workflow finds the site under way, and blocks it for a person.
          if (isTerminated(e) && patched('restart-lost-sites')) await start(site, { name: 'begin' });
          else dispatch({ type: 'ended', site, reason: reasonOf(e) });
        },
      );
      return true;
    } catch (e) {
      if (!isAlreadyStarted(e)) throw e;
      return false;
    }
  };
  const send = async (site: string, order: SiteOrder): Promise<void> => {
    const tell = () => getExternalWorkflowHandle(idOf(site)).signal(orderSignal, order);
    if (order.name === 'abort' || order.name === 'rollback' || order.name === 'report') {
      if (!(await start(site, order))) await tell().catch(() => undefined);
    }
    // A site that has ended has already reported that.
    else await tell().catch(() => undefined);
  };

  /** A planned site has a workflow for the moment in which it handles a command, such as `postpone`. */
  const beginSite = async (site: string): Promise<void> => {
    const order = { name: 'begin' } as const;
    if ((await start(site, order)) || !patched('begin-running-site')) return;
    await getExternalWorkflowHandle(idOf(site))
      .signal(orderSignal, order)
      .catch(() => beginSite(site));
  };

  const end = await runLoop({
    startDue: (isContinuingAsNew) => {
      const { members, sending, paused, calledOff, closed, record } = state();
      for (const { id, site, order } of sending)
        tasks.once(`${id}`, async () => {
          await send(site, order);
          return { type: 'sent', id };
        });
      if (isContinuingAsNew || paused || calledOff || closed || record.told.state === 'stopped') return;
      for (const { site, status } of members)
        if (status === 'planned')
          tasks.once(`start ${site}`, async () => {
            await beginSite(site);
            return { type: 'started', site, status: isFree ? 'working' : 'waiting' };
          });
    },
    idle: tasks.idle,
    isEnded: ({ closed, members, sending }) => closed && sending.length === 0 && !members.some(isOpen),
    project: async ({ record }) => {
      await getExternalWorkflowHandle(parent.workflowId)
        .signal(waveSignal, record.told)
        // The upgrade may have ended.
        .catch(() => undefined);
    },
  });
  if (end === 'history-full') return continueAsNew<typeof wave>(...inParts({ ...input, carried: state() }));
};
