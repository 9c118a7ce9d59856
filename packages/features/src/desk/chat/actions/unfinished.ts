/** Keeps a described problem in the inbound queue, from where it reaches the triage inbox if its writer leaves. */
import type { Action, Move } from '@perennial/domain/desk/chat/dialogue';
import { needsPerson } from '@perennial/domain/desk/chat/needs-person';
import { chatLimits, type Unfinished } from '@perennial/domain/desk/chat/rules';
import type { InboundDeps } from '../../inbound/actions/deps.ts';
import { type Taking, transcriptOf } from './act.ts';
import { type Chat, originOf, refOf } from './chat.ts';
import type { Loaded } from './load.ts';

/** Solving or cancelling a later question says nothing about the report, but a transcript carries all of it. */
const isFinished = ({ state, unfinished }: Loaded, { isSettled }: Move, action?: Action): boolean => {
  const purpose = action?.kind === 'append' ? action.purpose : undefined;
  if (action?.kind === 'open' || purpose === 'handover') return true;
  return (isSettled === true || purpose === 'addition') && state.draft?.id === unfinished?.draft;
};

/** Returns what is still unfinished after the turn's action and move. */
export const trackUnfinished = async (
  { store, now }: InboundDeps,
  chat: Chat,
  taking: Taking,
  { loaded, move, action }: { loaded: Loaded; move: Move; action: Action | undefined },
): Promise<Unfinished | undefined> => {
  const { unfinished } = loaded;
  const earlier = unfinished?.message;
  if (earlier && isFinished(loaded, move, action)) {
    await store.inbound.withdraw(earlier);
    return undefined;
  }
  const { draft } = move.state;
  if (!draft || !needsPerson(move))
    return unfinished && { draft: unfinished.draft, inbound: unfinished.message.id };
  const first = unfinished?.draft ?? draft.id;
  const lines = new Set([earlier?.text ?? '', draft.text].flatMap((text) => text.split('\n')));
  const { id } = await store.inbound.defer(
    chat.tenant,
    {
      ...originOf(chat, draft.site),
      externalId: earlier?.externalId ?? `chat/${refOf(chat).chat}/left/${taking.key}`,
      receivedAt: earlier?.receivedAt ?? taking.at,
      text: [...lines].join('\n').trim(),
      quoted: transcriptOf(chat, taking),
      attachments: draft.files,
      intent: { kind: 'triage', reason: 'leftChat' },
      replyTo: chat.replyTo,
    },
    now() + chatLimits.unfinishedMs,
  );
  return { draft: first, inbound: id };
};
