import { type RegisterRow, registers } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { changesOf } from './changes-of.ts';
import type { RemovableRegister } from './port.ts';
import { registerKey } from './references.ts';

export const removeRow =
  ({ rows, transact, now }: StoreContext) =>
  <N extends RemovableRegister>(
    scope: Scope,
    register: N,
    id: string,
    reason: string,
  ): Promise<RegisterRow<N> | undefined> =>
    transact(async (session) => {
      const _id = registerKey(scope.tenant, register, id);
      const old = await rows.registers.findOne({ _id }, { session });
      if (!old) return undefined;
      await rows.registers.deleteOne({ _id }, { session });
      const removed = {
        type: register,
        id,
        customer: old.customer,
        action: 'register.removed',
        at: now(),
        rev: old.rev + 1,
        record: null,
        changes: changesOf(old.row, undefined),
        reason,
      };
      await appendAudit(rows, session, [entryOf(scope, removed)]);
      return registers[register].parse(old.row) as RegisterRow<N>;
    });
