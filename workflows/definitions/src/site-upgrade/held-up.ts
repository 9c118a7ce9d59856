/** What keeps the step under way from going on: whoever carries it out tells, and people want to see it at once. */
import type { SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { english } from '@perennial/messages/plain';
import type { SiteHeldUp } from './contract.ts';
import type { Draft } from './draft.ts';

/** It is no event: a site that does not answer for a moment would fill the trail. */
export const withoutHeldUp = ({ state }: Draft): void => {
  if (!state.record.heldUp) return;
  delete state.record.heldUp;
  state.reflush = true;
};

export const takeHeldUp = (draft: Draft, { key, heldUp }: SiteHeldUp): void => {
  const { state, now } = draft;
  const { record, current } = state;
  // Of a step that is over by now.
  if (current?.key !== key) return;
  if (!heldUp) {
    withoutHeldUp(draft);
    return;
  }
  const { by, what, since = now } = record.heldUp ?? {};
  if (by === heldUp.by && what === heldUp.what) return;
  record.heldUp = { ...heldUp, since };
  state.reflush = true;
};

/** Of a step whose time is over: what kept it from going on says more than that. */
export const whyGivenUp = ({ site, heldUp }: SiteUpgrade, reason: string): string => {
  if (!heldUp) return reason;
  return heldUp.by === 'upgrade' ? english('site.busy', { upgrade: heldUp.what, site }) : heldUp.what;
};
