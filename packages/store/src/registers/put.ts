import { requireReason } from '@perennial/domain/reason/wanted';
import type { RegisterName, RegisterRow } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { canonicalize } from '../core/canonicalize.ts';
import type { StoreContext } from '../core/context.ts';
import type { Session } from '../core/transaction.ts';
import { refuseErased } from '../erasure/refuse-erased.ts';
import type { Wrapper } from '../secrets/wrap.ts';
import { placeSecret } from '../webhooks/place.ts';
import { secretSealer, withoutSecret } from '../webhooks/sealed.ts';
import { keepInstalled, olderThan } from './installed.ts';
import { checkReferences, registerKey } from './references.ts';
import { writeRow } from './write-row.ts';

/** Rows of one call are few enough for one transaction; larger imports are cut by the caller. */
export const putRows =
  ({ rows, transact, now }: StoreContext, wrapper: Wrapper | undefined) =>
  async <N extends RegisterName>(
    scope: Scope,
    register: N,
    given: RegisterRow<N>[],
    reason: string | undefined,
  ) => {
    const { tenant, actor, requestId } = scope;
    await checkReferences(rows, tenant, register, given);
    const secretOf = placeSecret(secretSealer(wrapper), now);
    const sites = new Map<string, string>();
    if (given.some((row) => 'site' in row && !('customer' in row)))
      for (const site of await rows.registers.find({ tenant, register: 'sites' }).toArray())
        if (site.customer) sites.set(site.id, site.customer);
    const putOne = async (
      session: Session,
      given: RegisterRow<N>,
      made: Record<string, string>,
      older: string[],
    ): Promise<'created' | 'updated' | 'unchanged'> => {
      const secret = 'secret' in given ? given.secret : undefined;
      const _id = registerKey(tenant, register, given.id);
      const found = await rows.registers.findOne({ _id }, { session });
      const row = keepInstalled(register, withoutSecret(given), found?.row);
      older.push(...olderThan(register, row, found?.row));
      const old = found && { ...found, row: withoutSecret(found.row) };
      const sealing =
        register === 'webhooks' ? secretOf({ tenant, id: given.id }, found ?? undefined, secret) : undefined;
      if (sealing?.made !== undefined) made[given.id] = sealing.made;
      if (found && canonicalize(found.row) === canonicalize(row) && sealing?.change === undefined)
        return 'unchanged';
      if (found) requireReason(reason, `${register}/${given.id} is there already`);
      const site = 'site' in given ? given.site : undefined;
      const named = 'customer' in given ? given.customer : undefined;
      const customer =
        register === 'customers' ? given.id : (named ?? (site === undefined ? undefined : sites.get(site)));
      const rev = (old?.rev ?? 0) + 1;
      const next = {
        _id,
        tenant,
        register,
        id: given.id,
        ...(customer ? { customer } : {}),
        ...(site ? { site } : {}),
        row,
        rev,
        ...(sealing ? { sealed: sealing.sealed } : {}),
      };
      await writeRow(rows, session, {
        ...{ next, old: old ?? undefined, by: { actor, requestId }, at: now(), reason },
        more: sealing?.change ? [sealing.change] : [],
      });
      return old ? 'updated' : 'created';
    };
    return transact(async (session) => {
      if (register === 'people')
        await refuseErased(
          rows,
          session,
          tenant,
          given.map(({ id }) => id),
        );
      const counts = { created: 0, updated: 0, unchanged: 0 };
      const made: Record<string, string> = {};
      const older: string[] = [];
      for (const one of given) counts[await putOne(session, one, made, older)] += 1;
      return {
        ...counts,
        ...(Object.keys(made).length === 0 ? {} : { secrets: made }),
        ...(older.length === 0 ? {} : { older }),
      };
    });
  };
