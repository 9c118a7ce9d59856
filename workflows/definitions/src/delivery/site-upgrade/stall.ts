/** Records activities' stall reports, so that users see them immediately. */
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { fromField, msg, type Text } from '@perennial/messages/plain';
import type { StallReport } from './contract.ts';
import type { Draft } from './draft.ts';

/** Emits no event: brief outages would flood the audit trail. */
export const clearStall = ({ state }: Draft): void => {
  if (!state.record.heldUp) return;
  delete state.record.heldUp;
  state.reflush = true;
};

export const handleStall = (draft: Draft, { key, heldUp }: StallReport): void => {
  const { state, now } = draft;
  const { record, current } = state;
  // The report is for an earlier step.
  if (current?.key !== key) return;
  if (!heldUp) {
    clearStall(draft);
    return;
  }
  const { by, what, since = now } = record.heldUp ?? {};
  if (by === heldUp.by && what === heldUp.what) return;
  record.heldUp = { ...heldUp, since };
  state.reflush = true;
};

/** Prefers the stall's cause, which is more useful than a timeout message. */
export const failureReason = ({ site, heldUp }: SiteUpgrade, reason: Text): Text => {
  if (!heldUp) return reason;
  return heldUp.by === 'upgrade'
    ? msg('site.busy', { upgrade: heldUp.what, site })
    : fromField('what', heldUp);
};
