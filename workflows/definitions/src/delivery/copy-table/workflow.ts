/**
 * Copies one table: plans it once, then runs lanes until no chunk is left. The ledger in the target is the
 * source of truth, so a restart resumes from it.
 */

import type { RowCounts, TableState } from '@perennial/domain/delivery/migration/run/rules';
import { timelineLabel } from '@perennial/domain/text/rules';
import type { Coded } from '@perennial/messages/plain';
import {
  ActivityCancellationType,
  CancellationScope,
  condition,
  continueAsNew,
  defineSignal,
  getExternalWorkflowHandle,
  isCancellation,
  proxyActivities,
  setCurrentDetails,
  setHandler,
  workflowInfo,
} from '@temporalio/workflow';
import { failureOf } from '../../platform/flow/reason.ts';
import type { CopyActivities, LaneResult } from '../migration/activities.ts';
import { defaultHeartbeatMs, progressSignal } from '../migration/contract.ts';
import type { TableProgress } from '../migration/table-progress.ts';
import { type CopyTableInput, pauseSignal, resumeSignal } from './contract.ts';
import { currentDetails } from './details.ts';

/** Chunks a lane takes before it reports: half a minute of work, as chunks take one or two seconds. */
const chunksPerActivity = 16;
/** Interval between progress signals to the parent. */
const progressIntervalMs = 120_000;
/** History length at which the workflow drains its lanes and continues as new. */
const historyLimit = 400;

const countsIn = ({ read, written, quarantined, merged }: RowCounts): RowCounts => ({
  read,
  written,
  quarantined,
  merged,
});

export const copyTable = async (input: CopyTableInput): Promise<RowCounts> => {
  const { tenant, no, planHash, load, table, attempt, parent, carried } = input;
  const { heartbeatMs = defaultHeartbeatMs } = input;
  const of = { tenant, no, planHash, load, table, attempt };
  let paused = input.paused ?? false;
  let counts: RowCounts = carried?.counts ?? { read: 0, written: 0, quarantined: 0, merged: 0 };
  let toldAt = carried?.toldAt ?? 0;
  let done = false;
  let failure: unknown;
  let lanes = Math.max(1, input.lanes);
  const free = Array.from({ length: lanes }, (_, lane) => lane);
  const busy = (): boolean => free.length < lanes;
  const showDetails = (state: TableProgress['state'] = 'copying', reason?: string): void =>
    setCurrentDetails(currentDetails(input, { state, paused, counts, reason }, Date.now()));
  showDetails();
  setHandler(defineSignal(pauseSignal), () => {
    paused = true;
    showDetails();
  });
  setHandler(defineSignal(resumeSignal), () => {
    paused = false;
    showDetails();
  });

  const { planTable, copyLane } = proxyActivities<CopyActivities>({
    taskQueue: workflowInfo().taskQueue.replace(/-flow$/, '-copy'),
    startToCloseTimeout: '1h',
    heartbeatTimeout: heartbeatMs,
    retry: { initialInterval: '1s', maximumInterval: '30s' },
    // The parent undoes the load only once nobody writes any more.
    cancellationType: ActivityCancellationType.WAIT_CANCELLATION_COMPLETED,
    summary: timelineLabel(no, load, table),
    priority: { priorityKey: 4, fairnessKey: tenant.slice(0, 64) },
  });

  const tell = async (state: TableProgress['state'], why?: Coded<'reason'>): Promise<void> => {
    toldAt = Date.now();
    showDetails(state, why?.reason);
    const progress: TableProgress = {
      load,
      table,
      attempt,
      state,
      ...counts,
      ...why,
    };
    await getExternalWorkflowHandle(parent.workflowId)
      .signal(progressSignal, progress)
      // The parent may already have ended.
      .catch(() => undefined);
  };

  const turn = async (lane: number): Promise<void> => {
    try {
      const took: LaneResult = await copyLane({ ...of, lane, chunks: chunksPerActivity });
      // Results may arrive out of order. The quarantine count can still drop after all rows are read.
      if (took.read > counts.read || (took.read === counts.read && took.quarantined <= counts.quarantined))
        counts = countsIn(took);
      done ||= took.done;
      showDetails();
    } catch (e) {
      failure ??= e;
    } finally {
      free.push(lane);
    }
  };
  const leaves = (): boolean => {
    const { historyLength, continueAsNewSuggested } = workflowInfo();
    return continueAsNewSuggested || historyLength >= historyLimit;
  };
  const mayBegin = (): boolean => !paused && !done && failure === undefined && !leaves() && free.length > 0;
  const isOver = (): boolean => !busy() && (done || failure !== undefined);

  const copy = async (): Promise<boolean> => {
    if (!carried) {
      const planned = await planTable(of);
      counts = countsIn(planned);
      done = planned.done;
      lanes = Math.min(lanes, planned.lanes ?? lanes);
      free.length = lanes;
    }
    for (;;) {
      while (mayBegin()) {
        const lane = free.shift();
        if (lane !== undefined) void turn(lane);
      }
      if (isOver()) break;
      if (leaves() && !busy()) return false;
      const turns = free.length;
      await condition(() => free.length > turns || mayBegin() || isOver());
      if (busy() && Date.now() >= toldAt + progressIntervalMs) await tell('copying');
    }
    if (failure !== undefined) throw failure;
    return true;
  };

  let state: Extract<TableState, 'copied' | 'parked'> = 'copied';
  let reason: Coded<'reason'> | undefined;
  let cancelled: unknown;
  let isComplete = true;
  try {
    isComplete = await copy();
  } catch (e) {
    state = 'parked';
    reason = isCancellation(e) ? { reason: 'stopped' } : failureOf(e);
    if (isCancellation(e)) cancelled = e;
  }
  if (!isComplete) return continueAsNew<typeof copyTable>({ ...input, paused, carried: { counts, toldAt } });
  await CancellationScope.nonCancellable(async () => {
    await condition(() => !busy());
    await tell(state, reason);
  });
  if (cancelled !== undefined) throw cancelled;
  return counts;
};
