import { webhookRow } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { registerKey } from '../../customers/register/references.ts';
import { writeRow } from '../../customers/register/write-row.ts';
import type { Wrapper } from '../secret/wrap.ts';
import { noteSecret } from './note.ts';
import type { NewSecret, SignedTarget } from './port.ts';
import { newSecret, secretSealer } from './sealed.ts';

/** The secrets of webhooks: kept under the master key, apart from what the register shows. */
export const webhookRepository = ({ rows, transact, now }: StoreContext, wrapper: Wrapper | undefined) => {
  const sealer = secretSealer(wrapper);
  return {
    /** Of an active webhook, for the process that delivers; no service may answer it. @throws Error when a secret does not fit the master key. */
    async target(tenant: string, id: string): Promise<SignedTarget | undefined> {
      const found = await rows.registers.findOne({ _id: registerKey(tenant, 'webhooks', id) });
      if (!found?.sealed || found.tenant !== tenant) return undefined;
      const { url, active } = webhookRow.parse(found.row);
      return active ? { url, secrets: sealer.valid(found, found.sealed, now()) } : undefined;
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
        const old = found.sealed;
        const sealed = old ? sealer.next(found, old, secret, at, overlapMs) : sealer.first(found, secret);
        const next = { ...found, sealed, rev: found.rev + 1 };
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
        const row = webhookRow.parse(found.row);
        if (!row.active) return false;
        const next = { ...found, row: { ...row, active: false }, rev: found.rev + 1 };
        await writeRow(rows, session, { next, old: { ...found, row }, by: scope, at: now(), reason });
        return true;
      }),
  };
};
