import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { causeOf } from '../clocks.ts';
import { settleGuess } from './guesses.ts';
import type { Handler } from './handler.ts';
import { inheritSla } from './inherit-sla.ts';
import { setLevel } from './relevel.ts';

/** The outage was read from the text, and nobody has confirmed it or worked on it. */
const isMereAlarm = ({ level, guesses, sources, milestones }: TicketRecord): boolean =>
  level === 'P1' &&
  guesses?.outage === 'unchecked' &&
  sources?.impact === 'inferred' &&
  (milestones.respondedAt ?? milestones.workaroundAt) === undefined;

export const priority: Handler<'priority'> = (draft, { level, reason, isJudged, outage }, at) => {
  const { record } = draft.state;
  if (!outage) {
    if (isJudged && level !== 'P1' && isMereAlarm(record)) {
      settleGuess(draft, 'impact', false);
      record.impact = 'user';
      record.urgency = 'normal';
      record.sources = { ...record.sources, impact: 'unknown' };
    }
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
