/** Upgrades or rolls back one site. An order or command can restart a site that has ended. */

import { type SiteCommand, siteCommands } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { siteRefusals } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { defaultCopyPolicy } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { inParts, joined, type Part } from '@perennial/domain/platform/flow/parts/rules';
import { english } from '@perennial/messages/plain';
import {
  CancellationScope,
  continueAsNew,
  defineQuery,
  defineSignal,
  patched,
  setHandler,
  workflowInfo,
} from '@temporalio/workflow';
import { type Outcome, outcomeSignal } from '../../platform/approval/contract.ts';
import { system } from '../../platform/flow/draft.ts';
import { eventLoop } from '../../platform/flow/event-loop.ts';
import { isFlush } from '../../platform/flow/flush.ts';
import { handleCommands } from '../../platform/flow/handle-commands.ts';
import { workTracker } from '../../platform/flow/work-tracker.ts';
import { type Action, nextAction } from './actions.ts';
import { refusalOf } from './allow.ts';
import { apply, initialState } from './apply.ts';
import { searchAttributes } from './attributes.ts';
import { withCheckpoint } from './checkpoint.ts';
import {
  heldUpSignal,
  orderSignal,
  recordQuery,
  reflushSignal,
  type SiteOrder,
  type SiteUpgradeResult,
  type StallReport,
} from './contract.ts';
import { nextDeadline } from './deadlines.ts';
import { currentDetails } from './details.ts';
import { holdWork } from './hold-work.ts';
import { parentReporter, reportSlot } from './parent-reporter.ts';
import { recordsOf } from './records.ts';
import { answerIn, runAction, runRelease } from './run-action.ts';
import type { Current, ReducerEvent, SiteUpgradeInput, WorkflowState } from './state.ts';
import { statusReportOf } from './status.ts';
import { earliestStart } from './time.ts';

type Loop = ReturnType<typeof eventLoop<WorkflowState, ReducerEvent>>;

/** A run that an earlier release began is guarded from its first new event on. */
const guarded = (state: WorkflowState): WorkflowState =>
  state.terms.guarded || !patched('guarded-rollbacks')
    ? state
    : { ...state, terms: { ...state.terms, guarded: true } };

const withSafetyCopy = (state: WorkflowState): WorkflowState =>
  state.terms.safetyCopy || !patched('safety-copy')
    ? state
    : {
        ...state,
        terms: {
          ...state.terms,
          safetyCopy: defaultCopyPolicy,
          expectsCopy: state.terms.compareMs !== undefined,
        },
      };

const endingByVersion = (state: WorkflowState): WorkflowState =>
  state.terms.endsByVersion || !state.record.rollback || !patched('rollback-ends-by-version')
    ? state
    : { ...state, terms: { ...state.terms, endsByVersion: true } };

const watchingDowntime = (state: WorkflowState): WorkflowState =>
  state.terms.watchesDowntime || !patched('watch-downtime')
    ? state
    : { ...state, terms: { ...state.terms, watchesDowntime: true } };

const guardingRepeats = (state: WorkflowState): WorkflowState =>
  state.terms.guardsRepeats || !patched('guard-repeats')
    ? state
    : { ...state, terms: { ...state.terms, guardsRepeats: true } };

const withPatches = (state: WorkflowState): WorkflowState =>
  guardingRepeats(watchingDowntime(endingByVersion(withSafetyCopy(guarded(state)))));

export const siteUpgrade = (input: SiteUpgradeInput, ...parts: Part[]): Promise<SiteUpgradeResult> => {
  const rootScope = CancellationScope.current();
  // Cancellation is handled as an abort, so that users are not left offline.
  return CancellationScope.nonCancellable(() => run(joined(input, parts), rootScope));
};

const run = async (input: SiteUpgradeInput, rootScope: CancellationScope): Promise<SiteUpgradeResult> => {
  const { tenant, upgrade, site, parent, isFree, order } = input;
  const { workflowId, firstExecutionRunId, taskQueue } = workflowInfo();
  const records = recordsOf(input);
  let loop: Loop | undefined;
  // A command may come with the start, before the site's record was read.
  handleCommands<WorkflowState, SiteCommand, keyof typeof siteRefusals>({
    names: [...siteCommands, 'report'],
    code: 'upgrade.refused',
    refusals: siteRefusals,
    state: () => loop?.state(),
    dispatch: (command) => loop?.dispatch({ type: 'command', command }),
    refusalOf,
  });

  const begun =
    input.carried ??
    initialState(
      {
        ...(await records.openSite({ tenant, upgrade, site })),
        isFree,
        ...(patched('resumable-sites') && { isResumable: true }),
      },
      { id: workflowId, runId: firstExecutionRunId },
      Date.now(),
    );
  const { state, dispatch, wake, runLoop } = eventLoop<WorkflowState, ReducerEvent>(begun, {
    apply: (before, what, now) => apply(isFlush(what) ? before : withPatches(before), what, now),
    nextDeadline,
    details: currentDetails,
    attributes: searchAttributes,
    name: `${upgrade} ${site}`,
    historyLimit: 700,
    keepsTimer: true,
    attributesEveryMs: 30_000,
  });
  loop = { state, dispatch, wake, runLoop };
  const told = parentReporter({
    parent: parent.workflowId,
    what: () => statusReportOf(state()),
    isFree,
    wake,
  });
  const obey = (one: SiteOrder): void => {
    if (one.name === 'report' && state().called) told.repeat();
    dispatch({ type: 'order', order: one });
  };
  if (order && !input.carried) obey(order);
  rootScope.cancelRequested.catch(() =>
    obey({ name: 'abort', by: system, reason: english('run.cancelledInTemporal') }),
  );
  setHandler(defineSignal<[SiteOrder]>(orderSignal), obey);
  setHandler(defineSignal<[StallReport]>(heldUpSignal), (told) => dispatch({ type: 'held-up', ...told }));
  setHandler(defineSignal<[Outcome]>(outcomeSignal), (outcome) => dispatch({ type: 'approval', outcome }));
  setHandler(defineSignal(reflushSignal), () => dispatch({ type: 'reflush' }));
  setHandler(defineQuery<SiteUpgrade>(recordQuery), () => withCheckpoint(state()));

  const io = taskQueue.replace(/-flow$/, '-io');
  const actions = workTracker(
    (work: { key: string; deed: Action; current: Current }) =>
      runAction(state(), work.deed, work.current, io),
    dispatch,
    answerIn,
  );
  const releases = workTracker(
    ({ key }: { key: string }) => runRelease(state(), key, io),
    (result) => dispatch({ type: 'released', result }),
    answerIn,
  );
  const held = holdWork({ state, dispatch, records, io });
  const windows = workTracker(
    ({ needMs }: { key: string; needMs: number }) => {
      const { record, extra, terms } = state();
      const of = {
        tenant,
        upgrade,
        site,
        at: earliestStart(state(), Date.now()),
        needMs,
        extra,
        passFreeze: terms.passFreeze,
      };
      return records.nextWindow({ ...of, rehearsal: record.wave === 0 });
    },
    (what) => dispatch(what.type === 'answered' ? { ...what, type: 'window' } : what),
  );
  const end = await runLoop({
    startDue: (isContinuingAsNew) => {
      const { current, asking, release, isResumable, events, reflush } = state();
      const awaitsStore = isResumable && (events.length > 0 || reflush);
      const action = nextAction(state());
      actions.reconcile(
        current && action && !action.task ? [{ key: current.key, deed: action, current }] : [],
        !isContinuingAsNew && !awaitsStore,
      );
      windows.reconcile(asking ? [asking] : [], !isContinuingAsNew);
      releases.reconcile(release ? [release] : [], !isContinuingAsNew && !awaitsStore);
      held.startDue(isContinuingAsNew);
      told.startDue();
    },
    idle: () => actions.idle() && windows.idle() && held.idle() && releases.idle() && told.isDone(),
    isEnded: ({ record, called, release }) => (record.outcome !== undefined || !called) && !release,
    project: (written) => {
      const { record, events, called } = written;
      const stored = records.projectSite({ record: withCheckpoint(written), events });
      const hasMoved =
        !called &&
        (record.postponedTo !== begun.record.postponedTo || events.some(({ kind }) => kind === 'postponed'));
      return hasMoved ? stored.then(() => reportSlot(record)) : stored;
    },
  });
  if (end === 'history-full')
    return continueAsNew<typeof siteUpgrade>(...inParts({ ...input, carried: state() }));
  const { outcome } = state().record;
  return { site, ...(outcome === undefined ? {} : { outcome }) };
};
