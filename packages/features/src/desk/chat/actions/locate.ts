import type { Action, DialogueEvent } from '@perennial/domain/desk/chat/dialogue';
import type { InboundDeps } from '../../inbound/actions/deps.ts';
import { correctTicket } from '../../ticket/actions/correct.ts';
import { findTicket } from '../../ticket/api/index.ts';
import { type Chat, scopeOf } from './chat.ts';

/** Files the ticket at the site that the user has chosen. */
export const locate = async (
  deps: InboundDeps,
  chat: Chat,
  { key, at }: { key: string; at: number },
  { ticket: no, site }: Extract<Action, { kind: 'locate' }>,
): Promise<DialogueEvent> => {
  const scope = scopeOf(chat);
  const { record } = await findTicket(deps.store, scope, no);
  const { actor, requestId } = scope;
  const { context } = await correctTicket(deps, scope, record, {
    name: 'correct',
    id: `chat-site:${key}`,
    actor,
    receivedAt: at,
    requestId,
    body: { site },
  });
  return { kind: 'located', no, site: context.siteName };
};
