import { outageGuesses } from '@perennial/domain/desk/ticket/context/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import { causeOf, isMissed } from '../clocks.ts';
import type { Draft } from '../draft.ts';
import { retargetClocks } from '../retarget.ts';
import { settleGuess } from './guesses.ts';

/** Pinned clocks keep their targets. */
export const relevel = (draft: Draft, level: Level, reason: string, at: number): void => {
  const { record } = draft.state;
  const old = record.level;
  if (old === 'P1' || level === 'P1')
    for (const guess of outageGuesses) settleGuess(draft, guess, guess === 'outage' && level === 'P1');
  delete record.beforeAnswer;
  record.level = level;
  record.levelReason = reason;
  draft.emit({ kind: 'releveled', at, data: { old, level }, reason });
  retargetClocks(draft, causeOf(draft, 'releveled', at));
};

export const setLevel: typeof relevel = (draft, level, reason, at) => {
  const { record } = draft.state;
  for (const clock of record.clocks) {
    // Otherwise a confirmed outage that is lowered again would have postponed the ticket's own targets.
    if (
      clock.pinned &&
      [record.outageAt, record.raisedAt].includes(clock.startedAt) &&
      !isMissed(draft.state, clock, at)
    ) {
      if (clock.goal !== 'next-response') clock.startedAt = record.openedAt;
      delete clock.inherited;
    }
    delete clock.pinned;
  }
  relevel(draft, level, reason, at);
};
