import type { SiteEventKind } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Blocker } from '@perennial/domain/platform/flow/rules';
import { addBlocker, type Draft as FlowDraft, maxReasonLength } from '../../platform/flow/draft.ts';
import type { WorkflowState } from './state.ts';

export type Draft = FlowDraft<WorkflowState, SiteEventKind>;

export const block = ({ state: { record }, now, emit }: Draft, blocker: Omit<Blocker, 'since'>): void => {
  if (!addBlocker(record.blockers, { ...blocker, since: now })) return;
  const { step, finding, reason } = blocker;
  emit({
    kind: 'blocked',
    reason: reason.slice(0, maxReasonLength),
    data: { step, stage: record.stage, ...(finding === undefined ? {} : { finding }) },
  });
};
