/**
 * The data keys of each tenant, wrapped by the master key. The newest is written with; older ones stay, for whatever
 * was written with them. Kept in the process: a key never changes, and a rotation is noticed within `refreshMs`.
 */
import { randomBytes } from 'node:crypto';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { isOutage, unavailable } from '../../core/outage.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { keyCopies } from './key-copies.ts';
import type { DataKey } from './port.ts';
import type { Binding, Wrapper } from './wrap.ts';

const refreshMs = 60_000;
/** How long the key of before is good for when the store could not be asked for a newer one. */
const awayMs = 5_000;
const keyBytes = 32;

export const dataKeyBinding = ({ _id: id, tenant }: Pick<Rows['dataKeys'], '_id' | 'tenant'>): Binding => ({
  purpose: 'data-key',
  tenant,
  id,
});

/** @throws Error when the store was opened without a master key. */
export const masterKeyNeeded = (wrapper: Wrapper | undefined): Wrapper => {
  if (wrapper) return wrapper;
  throw new Error('the store was opened without a master key; set PERENNIAL_MASTER_KEY');
};

/**
 * Keys that the payloads of a tenant's workflows are encrypted with.
 * @throws Error when the store was opened without a master key, or when a key does not fit it.
 */
export const keyRing = (
  { rows, transact, now, numbers: outside }: StoreContext,
  wrapper: Wrapper | undefined,
) => {
  const copies = keyCopies(outside);
  const known = new Map<string, DataKey>();
  const newest = new Map<string, { key: DataKey; at: number }>();
  const wrapped = () => masterKeyNeeded(wrapper);
  const unwrapKey = (row: Rows['dataKeys']): DataKey => {
    const { _id: id, tenant } = row;
    const key = known.get(id) ?? { id, tenant, bytes: wrapped().unwrap(dataKeyBinding(row), row.wrapped) };
    if (!known.has(id)) copies.keep(row);
    known.set(id, key);
    return key;
  };
  const insert = async (
    session: Session,
    { actor, requestId }: Scope,
    row: Rows['dataKeys'],
    { action, reason }: { action: string; reason?: string | undefined },
  ) => {
    const { tenant, number, createdAt } = row;
    await rows.dataKeys.insertOne(row, { session });
    await appendAudit(rows, session, [
      {
        tenant,
        stream: 'data-key/payloads',
        at: new Date(now()).toISOString(),
        actor: { id: actor.id, kind: actor.kind },
        action,
        ...(reason === undefined ? {} : { reason }),
        record: { type: 'data-key', id: row._id, rev: number, hash: hashOf({ id: row._id, createdAt }) },
        changes: [{ path: '/active', old: number === 1 ? null : `${tenant}.${number - 1}`, new: row._id }],
        cause: { requestId },
      },
    ]);
    return row;
  };
  const add = (session: Session, scope: Scope, number: number, reason?: string) => {
    const { tenant } = scope;
    const _id = `${tenant}.${number}`;
    const key = wrapped().wrap(dataKeyBinding({ _id, tenant }), randomBytes(keyBytes));
    const action = number === 1 ? 'data-key.created' : 'data-key.rotated';
    return insert(
      session,
      scope,
      { _id, tenant, number, wrapped: key, createdAt: now() },
      { action, reason },
    );
  };
  /** The folder may have served a store with another master key before. */
  const opens = (row: Rows['dataKeys']): boolean => {
    try {
      return wrapped().unwrap(dataKeyBinding(row), row.wrapped).length === keyBytes;
    } catch {
      return false;
    }
  };
  /** Puts back the keys that a restore has taken from the store. */
  const recoverLost = async (tenant: string): Promise<void> => {
    const scope: Scope = { tenant, actor: systemActor, requestId: 'recovered-key' };
    const stored = new Set((await numbers(tenant)).map(({ _id }) => _id));
    for (const row of copies
      .all()
      .filter((one) => one.tenant === tenant && !stored.has(one._id) && opens(one)))
      await transact(async (session) => {
        if (await rows.dataKeys.findOne({ _id: row._id }, { session })) return;
        await insert(session, scope, row, { action: 'data-key.recovered' });
      });
  };
  const numbers = (tenant: string, session?: Session) =>
    rows.dataKeys.find({ tenant }, session ? { session } : {}).toArray();
  const last = (found: Rows['dataKeys'][]) =>
    found.reduce<Rows['dataKeys'] | undefined>((a, b) => (a && a.number > b.number ? a : b), undefined);

  /** Two processes may need the first key at the same time: the second one's insertion fails, and it reads the first's. */
  const newestOf = async (tenant: string): Promise<DataKey> => {
    await recoverLost(tenant);
    const found = last(await numbers(tenant));
    if (found) return unwrapKey(found);
    const scope: Scope = { tenant, actor: systemActor, requestId: 'first-key' };
    return unwrapKey(
      await transact(async (session) => last(await numbers(tenant, session)) ?? add(session, scope, 1)),
    );
  };
  const loading = new Map<string, Promise<DataKey>>();
  const load = (tenant: string): Promise<DataKey> => {
    const under = loading.get(tenant);
    if (under) return under;
    const loaded = newestOf(tenant)
      .then((key) => {
        newest.set(tenant, { key, at: now() });
        return key;
      })
      .finally(() => loading.delete(tenant));
    loading.set(tenant, loaded);
    return loaded;
  };
  const refuse = (e: unknown): never => {
    throw isOutage(e) ? unavailable() : e;
  };
  return {
    /** Takes every key there is into memory, so that nobody depends on the store for one that exists by now. */
    async preload(): Promise<void> {
      for (const row of await rows.dataKeys.find({}).sort({ tenant: 1, number: 1 }).toArray())
        try {
          newest.set(row.tenant, { key: unwrapKey(row), at: now() });
        } catch {
          // One that does not fit the master key is told of when a payload needs it, and stops that one alone.
        }
    },
    /** The newest key, or the last one known while the store is away; the first one is made when it is first asked for. */
    active: (tenant: string): DataKey | Promise<DataKey> => {
      const kept = newest.get(tenant);
      if (kept && now() - kept.at < refreshMs) return kept.key;
      return load(tenant).catch((e: unknown) => {
        // A task that fails for want of a key is tried again much later than the store is back.
        if (!kept || !isOutage(e)) return refuse(e);
        newest.set(tenant, { key: kept.key, at: now() - refreshMs + awayMs });
        return kept.key;
      });
    },
    find: (id: string): DataKey | undefined | Promise<DataKey | undefined> =>
      known.get(id) ??
      rows.dataKeys.findOne({ _id: id }).then((stored) => {
        const row = stored ?? copies.all().find((one) => one._id === id && opens(one));
        return row && unwrapKey(row);
      }, refuse),
    /** New payloads are written with a new key from now on: here at once, in other processes within a minute. */
    async rotate(scope: Scope, reason: string): Promise<{ id: string }> {
      await recoverLost(scope.tenant);
      const row = await transact(async (session) => {
        const number = last(await numbers(scope.tenant, session))?.number ?? 0;
        return add(session, scope, number + 1, reason);
      });
      const key = unwrapKey(row);
      newest.set(scope.tenant, { key, at: now() });
      return { id: key.id };
    },
  };
};

export type DataKeyRing = ReturnType<typeof keyRing>;
