/** Moves a site that is still unchanged to another window. Each `postponed` event notifies its customer. */
import type { SiteCommandBodies } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { Draft } from './draft.ts';
import { type EventMeta, stopWork } from './end.ts';

export const postpone = (
  draft: Draft,
  about: EventMeta,
  { startsAt, reason }: SiteCommandBodies['postpone'],
): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  if (record.postponedTo === startsAt) return;
  if (startsAt > now) record.postponedTo = startsAt;
  else delete record.postponedTo;
  stopWork(draft);
  // The pre-flight and the backup will be out of date, and need new order keys.
  if (record.stages.length > 0) record.attempt += 1;
  record.stage = 'pre-flight';
  state.done = state.done.filter((name) => name === 'deliver');
  Object.assign(state, { turn: false, partly: false, resumes: false });
  emit({ ...about, kind: 'postponed', data: { startsAt }, ...(reason && { reason }) });
};

/** A freeze, a pause or a lack of slots has cost a postponed site the window that its customer was told. */
export const moveSlot = ({ state: { record }, emit }: Draft, startsAt: number): void => {
  if (record.postponedTo === undefined || startsAt <= record.postponedTo) return;
  record.postponedTo = startsAt;
  emit({ kind: 'postponed', data: { startsAt } });
};

export const endPostponement = ({ state: { record } }: Draft): void => {
  if (record.postponedTo === undefined) return;
  delete record.postponedTo;
  record.wasPostponed = true;
};
