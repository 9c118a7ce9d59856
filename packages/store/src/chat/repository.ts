/** Chat transcripts, one row for each turn. The newest turn holds the dialogue's state. */
import { chatLimits, type Turn } from '@perennial/domain/chat/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import type { StoreContext } from '../core/context.ts';

export type ChatRef = Pick<Turn, 'tenant' | 'customer' | 'chat'>;

export interface ChatRepository {
  /** The newest turns, oldest first. */
  recent(ref: ChatRef): Promise<Turn[]>;
  withKey(ref: ChatRef, key: string): Promise<Turn | undefined>;
  /** Returns false, and stores nothing, if another turn has taken its `seq`. */
  add(scope: Scope, turn: Turn): Promise<boolean>;
  countSince(ref: ChatRef, per: 'chat' | 'customer', since: number): Promise<number>;
}

export const chatRepository = ({ rows, transact }: StoreContext): ChatRepository => {
  const ofChat = ({ tenant, customer, chat }: ChatRef) => ({ tenant, customer, 'turn.chat': chat });
  return {
    recent: async (ref) =>
      (await rows.chatTurns.find(ofChat(ref)).sort({ 'turn.seq': -1 }).limit(chatLimits.turns).toArray())
        .map(({ turn }) => turn)
        .reverse(),
    withKey: async (ref, key) => (await rows.chatTurns.findOne({ ...ofChat(ref), 'turn.key': key }))?.turn,
    add: (scope, given) =>
      transact(async (session) => {
        // The driver would store an undefined field as null.
        const turn: Turn = JSON.parse(JSON.stringify(given));
        const { tenant, customer, chat, seq, at } = turn;
        const _id = `${tenant}/${chat}/${seq}`;
        if (await rows.chatTurns.findOne({ _id }, { session })) return false;
        const expiresAt = new Date(Date.now() + chatLimits.keepDays * 86_400_000);
        await rows.chatTurns.insertOne({ _id, tenant, customer, expiresAt, turn }, { session });
        // The audit trail outlives the transcript, so not even a hash of the words goes into it.
        const event = {
          type: 'chat',
          id: chat,
          customer,
          action: 'chat.turn',
          at,
          rev: seq,
          record: { chat, seq },
        };
        await appendAudit(rows, session, [entryOf(scope, event)]);
        return true;
      }),
    countSince: (ref, per, since) =>
      rows.chatTurns.countDocuments({
        ...(per === 'chat' ? ofChat(ref) : { tenant: ref.tenant, customer: ref.customer }),
        'turn.at': { $gt: since },
      }),
  };
};
