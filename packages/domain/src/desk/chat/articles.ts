/** The reply to a question: the articles that were found, and what the user can do next. */
import { judgeChat } from '../inbound/urgency/judge.ts';
import { addTo, choicesOf, type DialogueContext, type Move } from './dialogue.ts';
import type { ChatState, Citation } from './rules.ts';

export const withArticles = (
  state: ChatState,
  articles: Citation[],
  { t, hasEmergency }: DialogueContext,
): Move => {
  const isQuoted = articles[0]?.excerpt !== undefined;
  // A faint sign is no reason to ask, but a real outage must still be one choice away from its page.
  const offersOutage = !hasEmergency && judgeChat(state.draft?.text ?? '') === 'faint';
  const unread = articles.filter(({ excerpt }) => excerpt === undefined);
  const choices = [
    ...(isQuoted ? choicesOf(t, 'solved') : []),
    ...choicesOf(t, 'open'),
    ...addTo(state.ticket, t),
    ...choicesOf(t, 'person'),
    ...(offersOutage ? [{ id: 'down', label: t('impact.down') }] : []),
    ...unread.map(({ no }) => ({ id: `read:${no}`, label: t('choice.read', { no }) })),
  ];
  const reply =
    articles.length === 0 ? { text: t('unknown') } : { text: t(isQuoted ? 'found' : 'related'), articles };
  return { state: { ...state, choices }, replies: [reply] };
};
