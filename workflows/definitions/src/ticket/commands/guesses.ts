import type { GuessKind } from '@perennial/domain/ticket/context/rules';
import type { Draft } from '../draft.ts';

/** Records what became of a guess, if one was made. Confirming a corrected value does not make the guess right. */
export const settleGuess = ({ state, actor }: Draft, kind: GuessKind, wasRight: boolean): void => {
  const { guesses = {} } = state.record;
  if (guesses[kind] !== 'unchecked' && guesses[kind] !== 'confirmed') return;
  if (wasRight) guesses[kind] = 'confirmed';
  else guesses[kind] = actor.role.startsWith('customer') ? 'correctedByRequester' : 'correctedByStaff';
};
