import { causeOf } from '../clocks.ts';
import { dropFalseAlarm, settleGuess } from './guesses.ts';
import type { Handler } from './handler.ts';
import { inheritSla } from './inherit-sla.ts';
import { setLevel } from './relevel.ts';

export const priority: Handler<'priority'> = (draft, { level, reason, isJudged, outage }, at) => {
  const { record } = draft.state;
  if (!outage) {
    if (isJudged) dropFalseAlarm(draft, level);
    setLevel(draft, level, reason, at);
    return;
  }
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
