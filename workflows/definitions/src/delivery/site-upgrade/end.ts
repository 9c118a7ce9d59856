import type { SiteEvent, SiteOutcome } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Draft } from './draft.ts';

export type EventMeta = Partial<Pick<SiteEvent, 'at' | 'actor' | 'requestId' | 'reason'>>;

/** Cancels whatever the site is doing or waiting for. */
export const stopWork = ({ state, now, emit }: Draft): void => {
  const { record } = state;
  const run = record.stages.at(-1);
  if (run && run.endedAt === undefined) run.endedAt = now;
  record.blockers = [];
  delete record.window;
  if (record.task) emit({ kind: 'task-cancelled', data: { role: record.task.role } });
  delete record.task;
  delete state.current;
  delete state.asking;
};

export const end = (draft: Draft, outcome: SiteOutcome, about: EventMeta = {}): void => {
  const { record } = draft.state;
  record.outcome = outcome;
  delete record.postponedTo;
  stopWork(draft);
  draft.emit({ kind: outcome, ...about });
};

/** Leaves the site as it is. One that was changed needs manual recovery, so it never counts as skipped. */
export const leave = (draft: Draft, about: EventMeta): void => {
  const { record, isUnrepaired } = draft.state;
  end(draft, record.begun.length > 0 || isUnrepaired ? 'failed' : 'skipped', about);
};
