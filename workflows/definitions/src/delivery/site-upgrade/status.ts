/** The status that a site reports to its parent. */

import { isRollingBack, namedSite, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Blocker } from '@perennial/domain/platform/flow/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { english } from '@perennial/messages/plain';
import { maxReasonLength } from '../../platform/flow/draft.ts';
import { nextAction } from './actions.ts';
import type { BlockedSite, SiteStatus, SiteStatusReport } from './contract.ts';
import { rollsBackAt } from './deadlines.ts';
import { awaitsSignatures } from './hold.ts';
import { hasAlerted, offlineOf } from './offline.ts';
import type { WorkflowState } from './state.ts';
import { isRecheckingWindow, windowNeededMs } from './time.ts';

/** The window is open and the site only lacks a concurrency slot. */
const needsSlot = (state: WorkflowState): boolean => {
  const { record, ahead, asks, turn, pausedAt } = state;
  const { window, blockers } = record;
  const action = nextAction(state);
  if (!asks || turn || pausedAt !== undefined || blockers.length > 0 || !window || !action) return false;
  return windowNeededMs(state, action) > 0 && !ahead;
};

const statusOf = (state: WorkflowState): SiteStatus => {
  const { record, current } = state;
  if (record.outcome !== undefined) return record.outcome;
  if (record.heldRollback || record.task?.rollback) return 'troubled';
  if (isRollingBack(record) && record.rollback?.cause !== 'window') return 'troubled';
  if (current || state.release || record.downSince !== undefined || state.done.includes('verify'))
    return 'working';
  // It needs no slot, or keeps its slot while re-checking the window.
  if (!state.asks || isRecheckingWindow(state)) return 'working';
  return needsSlot(state) ? 'asking' : 'waiting';
};

const kindOf = ({ blockers, heldUp }: SiteUpgrade): NonNullable<BlockedSite['kind']> => {
  if (heldUp?.by === 'site' || blockers.some(({ reasonCode }) => reasonCode === 'site.agentSilent'))
    return 'unreachable';
  return heldUp || blockers.length > 0 ? 'step' : 'overdue';
};

/** The window of a site that may be upgraded at any time ends a year away, which is no deadline for people. */
const weekMs = 7 * 86_400_000;

const inBrief = (state: WorkflowState): Pick<BlockedSite, 'kind' | 'stage' | 'rollsBackAt'> => {
  const { record, terms } = state;
  if (!terms.watchesDowntime) return {};
  const at = rollsBackAt(state);
  return {
    kind: kindOf(record),
    stage: record.heldRollback || isRollingBack(record) ? 'rollback' : record.stage,
    ...(at !== undefined && at < (record.downSince ?? 0) + weekMs && { rollsBackAt: at }),
  };
};

export const blockedOf = (state: WorkflowState): BlockedSite | undefined => {
  const { record, terms } = state;
  const { blockers, heldUp, downSince } = record;
  const causes: Pick<Blocker, 'finding' | 'reason' | 'waivable'>[] = [...blockers];
  // A site that cannot be reached is retried for as long as its step may take, which can be hours.
  if (heldUp && heldUp.by !== 'upgrade') causes.push({ reason: heldUp.what, waivable: false });
  if (causes.length === 0 && offlineOf(state) && hasAlerted(state, 'downtime-overdue'))
    causes.push({ reason: english('site.downtimeOverdue'), waivable: false });
  if (causes.length === 0 || !terms.guarded) return undefined;
  const needs = causes.every(({ waivable }) => waivable) ? 'engineer-or-lead' : 'engineer';
  const texts = causes.map(({ finding, reason }) => (finding ? `${finding}: ${reason}` : reason));
  return {
    ...namedSite(record),
    cause: oneLine(texts.join(' '), maxReasonLength),
    ...(downSince !== undefined && { downSince }),
    needs: awaitsSignatures(record) ? 'signatures' : needs,
    ...inBrief(state),
  };
};

export const statusReportOf = (state: WorkflowState): SiteStatusReport => {
  const { attempt, heldRollback, rollback, blockers, task, postponedTo } = state.record;
  const reason = (heldRollback ?? task?.rollback ?? rollback ?? blockers[0])?.reason;
  const [blocked, offline] = [blockedOf(state), offlineOf(state)];
  return {
    ...namedSite(state.record),
    attempt,
    status: statusOf(state),
    ...(reason !== undefined && { reason }),
    ...(blocked && { blocked }),
    ...(offline && { offline }),
    ...(task &&
      state.terms.reportsTasks && {
        task: {
          ...namedSite(state.record),
          role: task.role,
          action: task.action,
          dueAt: task.since + task.timeoutMs,
        },
      }),
    ...(state.called && postponedTo !== undefined && { postponedTo }),
    ...(state.kept && { kept: true }),
  };
};
