/** The dialogue, as a pure reducer. It reads and writes nothing: it returns an action and waits for its result. */

import { shorten } from '../../text/rules.ts';
import { asksForStatus, isCourtesy, ticketNumbersIn } from '../inbound/read-text.ts';
import { judgeChat, mentionsTrouble } from '../inbound/urgency/judge.ts';
import { type MessageAttachment, maxAttachments } from '../ticket/message/rules.ts';
import { withArticles } from './articles.ts';
import { commandIn, isDissatisfied, isGreeting, positionIn, yesOrNo } from './commands.ts';
import {
  addTo,
  asksForSite,
  choicesOf,
  type DialogueContext,
  type DialogueEvent,
  idle,
  isDrafting,
  type Move,
  withPerson,
} from './dialogue.ts';
import { askNext, correctedSite, offer, open, typedAs } from './draft.ts';
import {
  type ChatInput,
  type ChatState,
  type Choice,
  type Draft,
  severities,
  severityNames,
} from './rules.ts';
import { impactIn } from './typed-impact.ts';

const maxDescription = 8_000;
const alwaysOffered: readonly string[] = ['open', 'status', 'person', 'menu'];

const say = (state: ChatState, text: string): Move => ({ state, replies: [{ text }] });

const draftOf = ({ draft }: ChatState, { key }: DialogueContext): Draft =>
  draft ?? { id: key, text: '', files: [] };

const extended = (draft: Draft, text: string, files: MessageAttachment[] = []): Draft => ({
  ...draft,
  text: shorten(`${draft.text}\n${text}`.trim(), maxDescription),
  files: [...draft.files, ...files].slice(0, maxAttachments),
});

/** The choice that the input picks, by its id, its number or its label. */
export const choiceIn = (state: ChatState, input: ChatInput): Choice | undefined => {
  const { step, choices } = state;
  if ('choice' in input) return choices.find(({ id }) => id === input.choice);
  // A choice has no place for files.
  if (input.files?.length) return undefined;
  const answer = choices.some(({ id }) => id === 'notDown') ? yesOrNo(input.text) : undefined;
  if (answer !== undefined) return choices.find(({ id }) => id === (answer ? 'down' : 'notDown'));
  // A number may be the answer to an agent's question.
  const position = step === 'person' && !asksForSite(state) ? undefined : positionIn(input.text);
  const typed = input.text.trim().toLowerCase();
  return position === undefined
    ? choices.find(({ label }) => label.toLowerCase() === typed)
    : choices[position];
};

const handOver = (state: ChatState, context: DialogueContext): Move => {
  const { step, draft, ticket } = state;
  if (step === 'person') return { state, replies: [] };
  // Without a new question, the user means the ticket that they have just dealt with.
  if (ticket && !draft)
    return {
      state,
      replies: [],
      action: { kind: 'append', purpose: 'handover', ticket, text: '', files: [] },
    };
  return open(state, 'handover', draftOf(state, context), { urgency: 'normal' }, context);
};

const choose = (state: ChatState, id: string, context: DialogueContext): Move => {
  const { t } = context;
  const draft = draftOf(state, context);
  const [kind, value = ''] = id.split(/:(.*)/s);
  switch (kind) {
    case 'open':
      return askNext(state, draft, context);
    case 'status':
      return { state, replies: [], action: { kind: 'status' } };
    case 'person':
      return handOver(state, context);
    case 'site':
    case 'module':
      if (state.step === 'person' && state.ticket)
        return { state, replies: [], action: { kind: 'locate', ticket: state.ticket, site: value } };
      return askNext(state, { ...draft, [kind]: value }, context);
    case 'impact': {
      const name = severityNames.find((one) => one === value) ?? 'user';
      return open(state, name === 'down' ? 'emergency' : 'ticket', draft, severities[name], context);
    }
    case 'down':
      if (value === '') return open(state, 'emergency', draft, {}, context);
      return {
        state,
        replies: [],
        action: { kind: 'append', purpose: 'emergency', ticket: value, text: t('impact.down'), files: [] },
      };
    case 'notDown':
      return { state, replies: [], action: { kind: 'search', question: draft.text } };
    case 'add': {
      const { text, files } = draft;
      return {
        state,
        replies: [],
        action: { kind: 'append', purpose: 'addition', ticket: value, text, files },
      };
    }
    case 'read':
      return { state, replies: [], action: { kind: 'read', no: value } };
    case 'talk':
      return say(withPerson({ ticket: value }, t), t('talking', { no: value }));
    default:
      return { ...say(idle(state, t), t('anythingElse')), isSettled: id !== 'menu' || isDrafting(state) };
  }
};

/** A question that gets no answer is asked once more, and then left open. */
const withAnswer = (draft: Draft, step: ChatState['step'], id: string | undefined): Draft => {
  if (step !== 'site' && step !== 'module') return draft;
  return id !== undefined || draft.repeated === step
    ? { ...draft, [step]: id ?? '' }
    : { ...draft, repeated: step };
};

/** Free text while a ticket is being drafted: a name that was asked for, or more of the description. */
const continueDraft = (
  state: ChatState,
  text: string,
  files: MessageAttachment[],
  context: DialogueContext,
): Move => {
  const { sites, t } = context;
  const draft = extended(draftOf(state, context), '', files);
  const site = correctedSite(text, draft, sites);
  if (site)
    return askNext(
      state,
      { ...extended(draft, text), site, module: undefined, isModuleGuessed: undefined },
      context,
    );
  if (state.step === 'impact' && text !== '')
    return open(state, 'ticket', extended(draft, text), impactIn(text), context);
  const modules = sites.find(({ id }) => id === draft.site)?.modules ?? [];
  const place = typedAs(text, state.step === 'site' ? sites : state.step === 'module' ? modules : []);
  // A sentence that also names the place belongs to the description.
  const isOnlyName = place?.names.some((name) => text.length <= name.length + 4);
  const described = isOnlyName ? draft : extended(draft, text);
  const move = askNext(
    state,
    text === '' ? described : withAnswer(described, state.step, place?.id),
    context,
  );
  const keptFiles = files.length > 0 && move.state.step !== 'describe';
  return keptFiles ? { ...move, replies: [{ text: t('keptFiles') }, ...move.replies] } : move;
};

const readIdle = (
  state: ChatState,
  text: string,
  files: MessageAttachment[],
  context: DialogueContext,
): Move => {
  const { t, key } = context;
  const { ticket } = state;
  if (files.length > 0)
    return ticket && !state.draft
      ? { state, replies: [], action: { kind: 'append', purpose: 'addition', ticket, text, files } }
      : askNext(state, extended(draftOf(state, context), text, files), context);
  if (isCourtesy(text)) return say(idle(state, t), t('welcome'));
  if (isGreeting(text)) return say(idle(state, t), t('greeting'));
  if (positionIn(text) !== undefined) return say(state, t('notOffered'));
  const [no] = ticketNumbersIn(text);
  const isOnlyNumber = no !== undefined && /^\W*t-?\d+\W*$/i.test(text.normalize('NFKC'));
  if (asksForStatus(text) || isOnlyNumber)
    return { state: idle(state, t), replies: [], action: { kind: 'status', no } };
  const asked = { ...state, draft: { id: key, text, files } };
  return {
    state: asked,
    replies: [],
    action: no ? { kind: 'status', no } : { kind: 'search', question: text },
  };
};

const askIfDown = (state: ChatState, text: string, { t, key }: DialogueContext): Move => {
  const choices = choicesOf(t, 'down', 'notDown', 'person');
  return say({ ...state, choices, draft: { id: key, text, files: [] } }, t('askIfDown'));
};

const read = (state: ChatState, input: ChatInput, context: DialogueContext): Move => {
  const chosen = choiceIn(state, input)?.id;
  if ('choice' in input)
    return chosen || alwaysOffered.includes(input.choice)
      ? choose(state, input.choice, context)
      : say(state, context.t('notOffered'));
  const { text, files = [] } = input;
  if (chosen) return choose(state, chosen, context);
  const { step, ticket } = state;
  const pass: Move = {
    state,
    replies: [],
    action: { kind: 'append', purpose: 'message', ticket, text, files },
  };
  const site =
    step === 'person' && asksForSite(state) && files.length === 0 ? typedAs(text, context.sites) : undefined;
  // A longer message is for the engineer to read.
  if (site && text.length <= site.label.length + 4) return choose(state, `site:${site.id}`, context);
  // On its own, "all of our department" reads like an outage.
  const isOnlyImpact = step === 'impact' && impactIn(text).urgency !== undefined && !mentionsTrouble(text);
  // It is about the last question, which stays the subject of a ticket.
  if (step === 'idle' && state.draft && files.length === 0 && isDissatisfied(text)) {
    const choices = state.choices.filter(({ id }) => id !== 'solved');
    return say({ ...state, draft: extended(state.draft, text), choices }, context.t('notHelped'));
  }
  const verdict = isOnlyImpact ? 'none' : judgeChat(text);
  if (verdict === 'outage') {
    if (context.hasEmergency)
      return step === 'person'
        ? pass
        : { ...pass, action: { kind: 'append', purpose: 'handover', ticket, text, files } };
    const before = isDrafting(state) ? state.draft : undefined;
    // No urgency: the inbound port then makes it a P1, whatever the contract's matrix says.
    const draft = {
      ...before,
      id: context.key,
      text: before && step === 'impact' ? extended(before, text).text : text,
      files: [...(before?.files ?? []), ...files],
    };
    return open(state, 'emergency', draft, {}, context);
  }
  const command = files.length > 0 ? undefined : commandIn(text);
  // After a handover, "cancel" may be the answer to an agent's question.
  if (step === 'person' && (!command || command === 'person' || command === 'cancel')) return pass;
  // "Printing fails, get me a person" also says what is wrong.
  if (command === 'person' && /[^\s,.;!，。；！]{2}[,.;!，。；！]\s*\S{2}/.test(text))
    return handOver({ ...state, draft: extended(draftOf(state, context), text) }, context);
  if (command) return choose(state, command, context);
  // A draft ends with the question about its impact anyway.
  const mayAsk = step === 'idle' && files.length === 0 && !context.hasEmergency;
  if (mayAsk && verdict === 'unsure') return askIfDown(state, text, context);
  return (isDrafting(state) ? continueDraft : readIdle)(state, text, files, context);
};

const delivered = (
  state: ChatState,
  { purpose, inbound, ticket }: Extract<DialogueEvent, { kind: 'delivered' }>,
  { t, sites }: DialogueContext,
): Move => {
  if (purpose === 'message') return { state: { ...state, ticket: ticket?.no ?? state.ticket }, replies: [] };
  if (!ticket) return say(withPerson({ waiting: state.waiting ?? inbound }, t), t('waiting'));
  const about = { ticket: ticket.no };
  switch (purpose) {
    case 'ticket': {
      const next = idle(about, t);
      const down = { id: `down:${ticket.no}`, label: t('impact.down') };
      return say({ ...next, choices: [...next.choices, down] }, t('opened', ticket));
    }
    case 'addition':
      return say(idle(about, t), t('added', ticket));
    case 'emergency': {
      const next = withPerson(about, t);
      if (!ticket.lacksSite || sites.length < 2) return say(next, t('emergency', ticket));
      // Asked only now, so that the page does not wait for the answer.
      return say(
        { ...next, choices: [...offer('site', sites), ...next.choices] },
        `${t('emergency', ticket)}\n${t('askSite')}`,
      );
    }
    case 'handover':
      return say(withPerson(about, t), t('handedOver', ticket));
  }
};

export const reduce = (state: ChatState, event: DialogueEvent, context: DialogueContext): Move => {
  const { t } = context;
  switch (event.kind) {
    case 'input':
      return read(state, event, context);
    case 'articles':
      return withArticles(state, event.articles, context);
    case 'statuses': {
      const { text, open: no } = event;
      if (state.step === 'person') return say(state, text);
      if (isDrafting(state)) {
        const move = askNext(state, draftOf(state, context), context);
        return { ...move, replies: [{ text }, ...move.replies] };
      }
      const talk = no ? [{ id: `talk:${no}`, label: t('choice.talk', { no }) }] : [];
      const choices = [...(state.draft ? addTo(no, t) : talk), ...idle(state, t).choices];
      return say({ ...state, choices }, text);
    }
    case 'located':
      return say(withPerson({ ticket: event.no }, t), t('located', event));
    case 'delivered':
      return delivered(state, event, context);
  }
};
