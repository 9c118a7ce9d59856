/** Calls each action's activity with its timeouts and retry policy. */

import type { Loss } from '@perennial/domain/delivery/upgrade/loss/rules';
import { isRollingBack, type SiteUpgrade, writtenSince } from '@perennial/domain/delivery/upgrade/site/rules';
import { checkTimeoutMs } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import type { HoldPhase } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { timelineLabel } from '@perennial/domain/text/rules';
import {
  ActivityCancellationType,
  ActivityFailure,
  type ActivityOptions,
  ApplicationFailure,
  proxyActivities,
} from '@temporalio/workflow';
import { workflowDisplay } from '../../platform/flow/describe.ts';
import { actionName } from './action-name.ts';
import { type Action, attemptOf, countLoss, holdAfterRestore, restoresData } from './actions.ts';
import type {
  Bounded,
  DataChange,
  LossQuery,
  Measurement,
  SiteAnswer,
  SiteStepActivities,
} from './activities.ts';
import { notPassed } from './contract.ts';
import type { Current, WorkflowState } from './state.ts';
import { allowedMs } from './time.ts';

type Answer = SiteAnswer & Partial<Measurement>;

/** Extra time for the worker to report a step's timeout. */
const graceMs = 30_000;

const changeOf = ({ record, terms }: WorkflowState): DataChange['change'] => {
  const { rollback } = record;
  if (!rollback || !isRollingBack(record)) return 'upgrade';
  if (rollback.restores || restoresData(terms, rollback.begun)) return 'restore';
  return rollback.fromService || rollback.afterTests ? 'undo-live' : 'undo';
};

const lossQuery = ({ record, terms }: WorkflowState): LossQuery => ({
  since: writtenSince(record),
  restores: restoresData(terms, record.begun),
  saved: !record.heldRollback && record.rollback?.guard === 'backup' && !record.rollback.copy,
  checksCopy: record.heldRollback !== undefined,
});

const phaseOf = ({ record, terms, done }: WorkflowState, { name }: Action): HoldPhase => {
  if (name === holdAfterRestore) return 'restored';
  return isRollingBack(record) || done.includes(`run ${terms.snapshot?.id}`) ? 'again' : 'baseline';
};

const activitiesFor = (
  { tenant, upgrade, site, planHash, attempt, seq }: SiteUpgrade,
  { key, name, since, endsBy }: Omit<Current, 'bound'>,
  io: string,
): [SiteStepActivities, Bounded] => {
  const timeoutMs = Math.max(1, endsBy - since);
  const options: ActivityOptions = {
    taskQueue: io,
    startToCloseTimeout: timeoutMs + graceMs,
    // An unreachable site is retried until the timeout. Its journal prevents duplicate runs.
    scheduleToCloseTimeout: timeoutMs + 2 * graceMs,
    // A spurious timeout is safe: the site's journal gives both attempts the same result.
    heartbeatTimeout: '15s',
    retry: { initialInterval: '1s', maximumInterval: '30s' },
    // Do not wait for cancellation. The site's journal keeps a late order from taking effect.
    cancellationType: ActivityCancellationType.TRY_CANCEL,
    summary: timelineLabel(`${upgrade} ${site} ${actionName(name, workflowDisplay())}`),
    priority: { priorityKey: 2, fairnessKey: tenant.slice(0, 64) },
  };
  const of: Bounded = {
    tenant,
    upgrade,
    site,
    planHash,
    attempt,
    key,
    givenAt: since,
    timeoutMs,
    failsVisibly: true,
    knownSeq: seq,
  };
  return [proxyActivities<SiteStepActivities>(options), of];
};

export const runAction = (
  state: WorkflowState,
  action: Action,
  current: Current,
  io: string,
): Promise<Answer> => {
  const { record } = state;
  const [steps, of] = activitiesFor({ ...record, attempt: attemptOf(state, action) }, current, io);
  const { from, to, baseline = {}, before = {} } = record;
  const version = isRollingBack(record) ? from : to;
  const change = changeOf(state);
  switch (action.does) {
    case 'report':
      throw new Error(`${action.name} is done by a person, and has no activity`);
    case 'deliver':
      return steps.deliverArtefacts(of);
    case 'preflight':
      return steps.preflight({ ...of, from });
    case 'run':
    case 'undo':
      return steps.runStep({
        ...of,
        step: action.step.id,
        direction: action.does,
        savesLoss: action.stage === 'rollback' && action.step.id === state.terms.backup.id,
      });
    case 'hold':
      // A damaged database must not keep its own rollback from running.
      return steps.holdWriters({ ...of, phase: phaseOf(state, action), mayFail: isRollingBack(record) });
    case 'measure':
      return steps.measureInvariants({ ...of, change });
    case 'compare':
      return steps.compareData({ ...of, change, before });
    case 'count':
      return steps.countLoss({ ...of, ...lossQuery(state) });
    case 'copy':
      return steps.saveCopy({ ...of, holdsSignedLoss: record.rollback?.guard === 'backup' });
    case 'verify':
      return steps.verifySite({ ...of, change, version, baseline, before });
    case 'watch':
      return steps.watchSite({ ...of, version, baseline });
  }
};

/** The answer of an activity that ran, but did not pass. */
export const answerIn = (error: unknown): Answer | undefined =>
  error instanceof ActivityFailure &&
  error.cause instanceof ApplicationFailure &&
  error.cause.type === notPassed
    ? (error.cause.details?.[0] as Answer)
    : undefined;

export const runRelease = (
  { record, terms }: WorkflowState,
  key: string,
  io: string,
): Promise<SiteAnswer> => {
  const since = Date.now();
  const endsBy = since + (terms.writerHoldMs ?? checkTimeoutMs);
  const [steps, of] = activitiesFor(record, { key, name: 'release writers', since, endsBy }, io);
  return steps.releaseWriters(of);
};

/** Counts the loss of a held rollback, while users are online. */
export const runCount = (state: WorkflowState, key: string, io: string): Promise<{ loss: Loss }> => {
  const since = Date.now();
  const endsBy = since + allowedMs(state.terms, countLoss);
  const [steps, of] = activitiesFor(state.record, { key, name: countLoss.name, since, endsBy }, io);
  return steps.countLoss({ ...of, ...lossQuery(state) });
};
