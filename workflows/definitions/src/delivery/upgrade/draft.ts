/** Reducer helpers for blockers and orders to waves. */

import type { UpgradeEventKind, WaveRun } from '@perennial/domain/delivery/upgrade/run/rules';
import type { Blocker } from '@perennial/domain/platform/flow/rules';
import { addBlocker, type Draft as FlowDraft, maxReasonLength } from '../../platform/flow/draft.ts';
import type { BlockedSite } from '../site-upgrade/contract.ts';
import type { WaveOrder } from '../wave/contract.ts';
import type { WorkflowState } from './state.ts';

export type Draft = FlowDraft<WorkflowState, UpgradeEventKind>;

export const block = ({ state: { record }, now, emit }: Draft, blocker: Omit<Blocker, 'since'>): void => {
  if (!addBlocker(record.blockers, { ...blocker, since: now })) return;
  const { step, finding, reason } = blocker;
  emit({
    kind: 'blocked',
    reason: reason.slice(0, maxReasonLength),
    data: { step, phase: record.phase, ...(finding === undefined ? {} : { finding }) },
  });
};

/** A started wave's workflow runs until the upgrade ends. */
export const hasBegun = ({ startedAt }: WaveRun): boolean => startedAt !== undefined;

export const send = ({ state }: Draft, wave: number, order: WaveOrder): void => {
  state.count += 1;
  state.sending.push({ id: state.count, wave, order });
};

/** To every wave whose workflow runs, and to the rehearsal site while it is at work. */
export const sendAll = (draft: Draft, order: WaveOrder): void => {
  const { record, rehearsal } = draft.state;
  if ((rehearsal === 'running' || record.staging === 'following') && order.name !== 'close')
    send(draft, 0, order);
  for (const wave of record.waves.filter(hasBegun)) send(draft, wave.number, order);
};

export const noteBlockedSites = ({ state, now }: Draft, wave: number, sites: BlockedSite[] = []): void => {
  if (sites.length === 0 && !state.blockedSites?.[wave]?.length) return;
  state.blockedSites = { ...state.blockedSites, [wave]: sites };
  state.record.updatedAt = now;
  state.reflush = true;
};

export const blockedSitesOf = ({ record, blockedSites = {} }: WorkflowState): BlockedSite[] =>
  record.outcome === undefined ? Object.values(blockedSites).flat() : [];

/** In Temporal UI, an upgrade also counts as blocked while one of its sites is. */
export const shownState = (state: WorkflowState): WorkflowState['record']['state'] =>
  blockedSitesOf(state).length > 0 ? 'blocked' : state.record.state;
