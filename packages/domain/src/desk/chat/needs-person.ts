import { mentionsTrouble } from '../inbound/urgency/judge.ts';
import type { Move } from './dialogue.ts';

const asksHow = /怎[么样](?!办|回事)|如何|哪[里儿]|在哪|\b(?:how|where)\b/i;

/**
 * Whether somebody must read the draft if the user leaves now. Faults are described in any words, so the one exception is
 * a how-to question that an article has answered.
 */
export const needsPerson = ({ state: { draft, choices } }: Move): boolean => {
  if (!draft || (draft.text === '' && draft.files.length === 0)) return false;
  const isAnswered = choices.some(({ id }) => id === 'solved');
  return !isAnswered || !asksHow.test(draft.text) || mentionsTrouble(draft.text);
};
