import { webhookRow } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../core/context.ts';
import { registerKey } from '../register/references.ts';
import { writeRow } from '../register/write-row.ts';
import type { Wrapper } from '../secret/wrap.ts';
import { atBoot, noteSecret } from './note.ts';
import type { NewSecret, SignedTarget } from './port.ts';
import { isClear, newSecret, secretSealer, withoutSecret } from './sealed.ts';

/** The secrets of webhooks: kept under the master key, apart from what the register shows. */
export const webhookRepository = ({ rows, transact, now }: StoreContext, wrapper: Wrapper | undefined) => {
  const sealer = secretSealer(wrapper);
  const sealOne = (_id: string): Promise<boolean> =>
    transact(async (session) => {
      const found = await rows.registers.findOne({ _id }, { session });
      const sealed = found && sealer.of(found);
      if (!found || !sealed || !isClear(found)) return false;
      const next = { ...found, row: withoutSecret(found.row), sealed, rev: found.rev + 1 };
      await rows.registers.replaceOne({ _id }, next, { session });
      const reason = 'the secret stood in the clear in the register';
      await noteSecret({ rows, now }, session, atBoot, next, {
        action: 'webhook.secret-sealed',
        old: sealed.rev,
        reason,
      });
      return true;
    });
  return {
    /** Of an active webhook, for the process that delivers; no service may answer it. @throws Error when a secret does not fit the master key. */
    async target(tenant: string, id: string): Promise<SignedTarget | undefined> {
      const found = await rows.registers.findOne({ _id: registerKey(tenant, 'webhooks', id) });
      const sealed = found && sealer.of(found);
      if (!found || !sealed || found.tenant !== tenant) return undefined;
      const { url, active } = webhookRow.parse(withoutSecret(found.row));
      return active ? { url, secrets: sealer.valid(found, sealed, now()) } : undefined;
    },
    /** Another secret; the one before signs too for `overlapMs`. Undefined when there is no such webhook. */
    rotate: (
      scope: Scope,
      id: string,
      { reason, overlapMs }: { reason: string; overlapMs: number },
    ): Promise<NewSecret | undefined> =>
      transact(async (session) => {
        const _id = registerKey(scope.tenant, 'webhooks', id);
        const found = await rows.registers.findOne({ _id }, { session });
        if (found?.tenant !== scope.tenant || scope.customer !== undefined) return undefined;
        const secret = newSecret();
        const at = now();
        const old = sealer.of(found);
        const sealed = old ? sealer.next(found, old, secret, at, overlapMs) : sealer.first(found, secret);
        const next = { ...found, row: withoutSecret(found.row), sealed, rev: found.rev + 1 };
        await rows.registers.replaceOne({ _id }, next, { session });
        const change = { action: 'webhook.secret-rotated', old: old?.rev ?? null, reason } as const;
        await noteSecret({ rows, now }, session, scope, next, change);
        return { secret, ...(old && overlapMs > 0 ? { earlierUntil: at + overlapMs } : {}) };
      }),
    /** Sets `active` to false, with an audit event. Returns false if it is absent or already disabled. */
    disable: (scope: Scope, id: string, reason: string): Promise<boolean> =>
      transact(async (session) => {
        const found = await rows.registers.findOne(
          { _id: registerKey(scope.tenant, 'webhooks', id) },
          { session },
        );
        if (!found) return false;
        const row = webhookRow.parse(withoutSecret(found.row));
        if (!row.active) return false;
        const sealed = sealer.of(found);
        const next = {
          ...found,
          ...(sealed ? { sealed } : {}),
          row: { ...row, active: false },
          rev: found.rev + 1,
        };
        await writeRow(rows, session, { next, old: { ...found, row }, by: scope, at: now(), reason });
        return true;
      }),
    /** Seals what an earlier release left in the clear, of every tenant; answers how many rows it sealed. */
    async sealClear(): Promise<number> {
      const all = await rows.registers.find({ register: 'webhooks' }).toArray();
      let count = 0;
      for (const row of all) if (isClear(row) && (await sealOne(row._id))) count += 1;
      return count;
    },
  };
};
