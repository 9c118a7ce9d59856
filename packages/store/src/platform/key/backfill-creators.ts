/** Keys that were stored before format 11 get their creators from the audit log. */
import { memberOf } from '@perennial/domain/input/salvage';
import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { registerKey } from '../../customers/register/references.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import { creatorsOf } from './creators.ts';
import type { ApiKey } from './port.ts';

const withCreators = async (context: StoreContext, key: ApiKey): Promise<ApiKey> => {
  const { rows } = context;
  const { tenant, id } = key;
  if (key.createdBy) return key;
  const created = await rows.audit.findOne({ tenant, stream: `key/${id}` }, { sort: { seq: 1 } });
  if (created?.event.action !== 'key.created') return key;
  const { actor } = created.event;
  const used = actor.kind === 'key' ? await rows.keys.findOne({ tenant, 'key.id': actor.id }) : null;
  const createdBy = creatorsOf(actor, used ? await withCreators(context, used.key) : undefined);
  return createdBy.length > 0 ? { ...key, createdBy } : key;
};

const hasLeft = async ({ rows }: StoreContext, tenant: string, person: string): Promise<boolean> => {
  const stored = await rows.registers.findOne({ _id: registerKey(tenant, 'people', person) });
  const erasure = await rows.erasures.findOne({ tenant, person, phase: { $nin: ['asked', 'cancelled'] } });
  return memberOf(stored?.row, 'deactivatedAt') !== undefined || erasure !== null;
};

/** Also revokes the keys whose creator is already deactivated or erased. Safe to repeat. */
export const backfillKeyCreators = async (context: StoreContext): Promise<void> => {
  const { rows, transact, now } = context;
  for (const { _id, tenant, key } of await rows.keys
    .find({ 'key.createdBy': { $exists: false } })
    .toArray()) {
    const { createdBy } = await withCreators(context, key);
    if (!createdBy) continue;
    const left = await Promise.all(createdBy.map((person) => hasLeft(context, tenant, person)));
    await transact(async (session) => {
      const row = await rows.keys.findOne({ _id }, { session });
      if (!row) return;
      const at = now();
      const ends = left.includes(true) && row.key.revokedAt === undefined && at < row.key.expiresAt;
      const record = { ...row.key, createdBy, ...(ends && { revokedAt: at }) };
      await rows.keys.replaceOne({ _id }, { tenant, key: record }, { session });
      if (!ends) return;
      const cause = { tenant, actor: systemActor, requestId: 'store-format-11' };
      const revoked = { type: 'key', id: key.id, customer: key.customer, action: 'key.revoked', rev: 2 };
      await appendAudit(rows, session, [
        entryOf(cause, { ...revoked, at, record, reason: 'Its creator is deactivated or erased' }),
      ]);
    });
  }
};
