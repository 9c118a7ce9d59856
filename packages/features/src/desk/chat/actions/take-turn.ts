/** One turn of a chat: the user's input, the dialogue's actions, and the stored replies. */

import type { DialogueContext } from '@perennial/domain/desk/chat/dialogue';
import { choiceIn, reduce } from '@perennial/domain/desk/chat/reduce';
import { type ChatInput, type ChatState, chatLimits, type Turn } from '@perennial/domain/desk/chat/rules';
import { judgeOutage } from '@perennial/domain/desk/inbound/urgency/judge';
import { DomainError } from '@perennial/domain/errors';
import { chatMessages } from '@perennial/messages/desk/chat';
import { localName } from '@perennial/messages/format/name';
import { msg } from '@perennial/messages/message';
import { hashOf } from '@perennial/store/core/hash';
import { everyItem } from '@perennial/store/every-item';
import { type InboundDeps, vendorScope } from '../../inbound/actions/deps.ts';
import { act } from './act.ts';
import { addressOf, type Chat, refOf, scopeOf } from './chat.ts';
import { loadChat } from './load.ts';
import { trackUnfinished } from './unfinished.ts';

const sitesOf = async (
  { store: { registers } }: InboundDeps,
  chat: Chat,
): Promise<DialogueContext['sites']> => {
  const scope = vendorScope({ tenant: chat.tenant, id: 'chat' });
  const [sites, all] = await Promise.all([
    everyItem((page) => registers.list(scopeOf(chat), 'sites', page)),
    everyItem((page) => registers.list(scope, 'modules', page)),
  ]);
  return sites.map((site) => ({
    id: site.id,
    label: site.name,
    names: [site.name, ...(site.shortNames ?? [])],
    modules: all
      .filter(({ id }) => site.modules.length === 0 || site.modules.includes(id))
      .map(({ id, name, nameZh = name, shortNames = [] }) => ({
        id,
        label: localName({ name, nameZh }, chat.locale),
        names: [name, nameZh, ...shortNames],
      })),
  }));
};

const requireRate = async ({ store, now }: InboundDeps, chat: Chat): Promise<void> => {
  for (const { per, max, withinMs } of chatLimits.rates)
    if ((await store.chats.countSince(refOf(chat), per, now() - withinMs)) >= max)
      throw new DomainError('limit.rate', msg('chat.tooFast', { max, minutes: withinMs / 60_000 }), {
        retryAfterS: 60,
      });
};

const saidIn = (state: ChatState, input: ChatInput, { t }: DialogueContext): string => {
  const label = choiceIn(state, input)?.label;
  if ('choice' in input) {
    const standing = (['open', 'status', 'person'] as const).find((id) => id === input.choice);
    return label ?? (standing ? t(`choice.${standing}`) : input.choice);
  }
  const names = input.files?.map(({ name }) => name).join(', ');
  return label ?? `${input.text}\n${names ? t('files', { names }) : ''}`.trim();
};

/**
 * A repeated `key` returns the first turn and does nothing. `at` is when the message reached us.
 * @throws DomainError `limit.rate`, and `idempotency.conflict` for a key that came with another input.
 */
export const takeTurn = async (
  deps: InboundDeps,
  chat: Chat,
  { input, key, at }: { input: ChatInput; key: string; at: number },
): Promise<Turn> => {
  const { chats } = deps.store;
  const ref = refOf(chat);
  const inputHash = hashOf(input);
  const sites = await sitesOf(deps, chat);
  // Another turn may take the same position meanwhile. This one then starts again from that turn's state.
  for (;;) {
    const loaded = await loadChat(deps, chat);
    const { turns, state, ticket } = loaded;
    const first = await chats.withKey(ref, key);
    if (first?.inputHash === inputHash) return first;
    if (first) throw new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
    const hasEmergency = ticket?.level === 'P1' && ticket.state !== 'resolved';
    const isNewOutage =
      'text' in input && !hasEmergency && !state.waiting && judgeOutage(input.text) === 'outage';
    if (!isNewOutage) await requireRate(deps, chat);

    // The ERP knows where its user works. A contact's entry only suggests it.
    const known = { site: chat.surface === 'widget' ? chat.sender.site : undefined, module: chat.module };
    const context: DialogueContext = { t: chatMessages(chat.locale), key, sites, known, hasEmergency };
    const said = saidIn(state, input, context);
    const taking = { key, at, said, before: turns };
    const begun = reduce(state, { kind: 'input', ...input }, context);
    const result = begun.action && (await act(deps, chat, taking, begun.action));
    const move = result ? reduce(begun.state, result, context) : begun;
    const turn: Turn = {
      ...ref,
      seq: (turns.at(-1)?.seq ?? 0) + 1,
      key,
      inputHash,
      at,
      said,
      user: { ...chat.sender, address: addressOf(chat) },
      replies: move.replies,
      state: move.state,
      unfinished: await trackUnfinished(deps, chat, taking, { loaded, move, action: begun.action }),
      ...(result?.kind === 'delivered' && { delivered: true }),
      ...(result?.kind === 'statuses' && { showsTickets: true }),
    };
    if (await chats.add(scopeOf(chat), turn)) return turn;
  }
};
