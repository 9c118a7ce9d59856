import type { GuessKind } from '@perennial/domain/desk/ticket/context/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import type { Draft } from '../draft.ts';

/** Records what became of a guess, if one was made. Confirming a corrected value does not make the guess right. */
export const settleGuess = ({ state, actor }: Draft, kind: GuessKind, wasRight: boolean): void => {
  const { guesses = {} } = state.record;
  if (guesses[kind] !== 'unchecked' && guesses[kind] !== 'confirmed') return;
  if (wasRight) guesses[kind] = 'confirmed';
  else guesses[kind] = actor.role.startsWith('customer') ? 'correctedByRequester' : 'correctedByStaff';
};

/** A person lowers an outage that was only read from the text, before anybody worked on it: its guessed impact goes too. */
export const dropFalseAlarm = (draft: Draft, lowered: Level): void => {
  const { record } = draft.state;
  const { level, guesses, sources, milestones } = record;
  const isGuessed = level === 'P1' && guesses?.outage === 'unchecked' && sources?.impact === 'inferred';
  const isWorkedOn = (milestones.respondedAt ?? milestones.workaroundAt) !== undefined;
  if (lowered === 'P1' || !isGuessed || isWorkedOn) return;
  settleGuess(draft, 'impact', false);
  record.impact = 'user';
  record.urgency = 'normal';
  record.sources = { ...sources, impact: 'unknown' };
};
