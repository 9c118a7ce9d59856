/** Chat transcripts, one row for each turn. The newest turn holds the dialogue's state. */
import { chatLimits, type Turn } from '@perennial/domain/desk/chat/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';

export type ChatRef = Pick<Turn, 'tenant' | 'customer' | 'chat'>;

export const chatRepository = ({ rows, transact }: StoreContext) => {
  const ofChat = ({ tenant, customer, chat }: ChatRef) => ({ tenant, customer, 'turn.chat': chat });
  return {
    /** The newest turns, oldest first. */
    recent: async (ref: ChatRef): Promise<Turn[]> =>
      (await rows.chatTurns.find(ofChat(ref)).sort({ 'turn.seq': -1 }).limit(chatLimits.turns).toArray())
        .map(({ turn }) => turn)
        .reverse(),
    withKey: async (ref: ChatRef, key: string): Promise<Turn | undefined> =>
      (await rows.chatTurns.findOne({ ...ofChat(ref), 'turn.key': key }))?.turn,
    /** Returns false, and stores nothing, if another turn has taken its `seq`. */
    add: (scope: Scope, given: Turn): Promise<boolean> =>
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
    countSince: (ref: ChatRef, per: 'chat' | 'customer', since: number): Promise<number> =>
      rows.chatTurns.countDocuments({
        ...(per === 'chat' ? ofChat(ref) : { tenant: ref.tenant, customer: ref.customer }),
        'turn.at': { $gt: since },
      }),
  };
};
