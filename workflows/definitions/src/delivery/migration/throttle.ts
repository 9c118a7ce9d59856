/** Manual limits. Each copying phase writes them to the ledger, where lanes read them. */
import { type Phase, phases } from '@perennial/domain/delivery/migration/plan/rules';
import type { Limits, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { About, Draft } from './draft.ts';
import { stepKey, type Work } from './keys.ts';
import type { WorkflowState } from './state.ts';

/** Phases in which tables can be copied again. */
export const reloads: readonly Phase[] = ['rehearsal', 'load', 'verify'];

export const isPastCopying = ({ phase }: MigrationRecord): boolean =>
  phases.indexOf(phase) > phases.indexOf('verify');

export const throttle = (
  { state: { record }, emit }: Draft,
  about: About,
  { lanes, rowsPerSecond, note }: Limits & { note?: string },
): void => {
  const limits = {
    ...(lanes === undefined ? {} : { lanes }),
    ...(rowsPerSecond === undefined ? {} : { rowsPerSecond }),
  };
  emit({ ...about, kind: 'throttled', data: limits, ...(note ? { reason: note } : {}) });
  record.throttle = { ...limits, seq: record.seq, at: about.at, by: about.actor };
};

export const pendingPaceUpdate = (state: WorkflowState): Work[] => {
  const { throttle: set, phase } = state.record;
  if (set === undefined || !reloads.includes(phase)) return [];
  const key = `${stepKey(state, 'setPace')}/${set.seq}`;
  return state.done.includes(key) ? [] : [{ key, step: 'setPace' }];
};
