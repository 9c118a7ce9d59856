import { causeOf } from '../clocks.ts';
import { settleGuess } from './guesses.ts';
import type { Handler } from './handler.ts';
import { inheritSla } from './inherit-sla.ts';
import { setLevel } from './relevel.ts';

export const priority: Handler<'priority'> = (draft, { level, reason, outage }, at) => {
  if (!outage) {
    setLevel(draft, level, reason, at);
    return;
  }
  const { record } = draft.state;
  record.outageAt = outage.at;
  // Tickets of earlier releases have no sources, and must replay unchanged.
  if (record.sources) {
    settleGuess(draft, 'impact', record.impact === 'site');
    record.impact = 'site';
    record.urgency = 'critical';
    record.sources.impact = 'stated';
  }
  inheritSla(
    draft,
    { level, openedAt: outage.at, clocks: outage.clocks },
    reason,
    causeOf(draft, 'releveled', at),
  );
};
