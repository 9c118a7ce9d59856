import type { StoreContext } from '../core/context.ts';
import type { Wrapper } from '../platform/secret/wrap.ts';
import { atBoot, noteSecret } from '../platform/webhook/note.ts';
import { secretSealer } from '../platform/webhook/sealed.ts';

/**
 * Format 1 stored webhooks' secrets as plain text. `perennial setup` may lack the master key, so the first process
 * that has it encrypts them, before it serves anything.
 */
export const encryptWebhookSecrets = async (context: StoreContext, wrapper: Wrapper): Promise<void> => {
  const { rows, transact } = context;
  const plain = { 'register': 'webhooks', 'row.secret': { $type: 'string' } } as const;
  for (const _id of await rows.registers.distinct('_id', plain))
    await transact(async (session) => {
      const found = await rows.registers.findOne({ _id, ...plain }, { session });
      if (!found) return;
      const { secret, ...row } = found.row as { secret: string };
      const sealed = found.sealed ?? secretSealer(wrapper).first(found, secret);
      const next = { ...found, row, sealed, rev: found.rev + 1 };
      await rows.registers.replaceOne({ _id }, next, { session });
      await noteSecret(context, session, atBoot, next, {
        action: 'webhook.secret-sealed',
        old: sealed.rev,
        reason: 'the secret was stored as plain text',
      });
    });
};
