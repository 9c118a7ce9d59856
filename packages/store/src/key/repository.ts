import { randomBytes, randomUUID } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { LRUCache } from 'lru-cache';
import { appendAudit } from '../audit/append.ts';
import { moveAuditGrants, setAuditPeriod } from '../audit-grant/follow.ts';
import { rowsById } from '../core/batch.ts';
import type { StoreContext } from '../core/context.ts';
import { hashOf, sha256 } from '../core/hash.ts';
import type { Session } from '../core/transaction.ts';
import { refuseDeactivated } from '../identity/refuse-deactivated.ts';
import { cached } from '../reference/cache.ts';
import { recordSecurityEvent } from '../security-event/record.ts';
import { isFeeHidden } from '../vendor/read-settings.ts';
import { creatorsOf } from './creators.ts';
import type { ApiKey, ApiKeyRepository, KeyDraft, NewKey } from './port.ts';

const randomSecret = (): string => `pk_${randomBytes(32).toString('base64url')}`;

export const keyRepository = (context: StoreContext): ApiKeyRepository => {
  const { rows, transact, now } = context;
  const byHash = rowsById((ids) => rows.keys.find({ _id: { $in: ids } }).toArray());
  const tenantsByHash = new LRUCache<string, string>({ max: 10_000 });
  const findByHash = async (hash: string): Promise<ApiKey | undefined> => {
    const read = async () => (await byHash(hash))?.key;
    const tenant = tenantsByHash.get(hash);
    const key = await (tenant === undefined ? read() : cached(rows, tenant, `keys/${hash}`, read));
    tenantsByHash.set(hash, key?.tenant);
    return key;
  };
  const note = (session: Session, scope: Scope, key: ApiKey, action: string, reason?: string) =>
    appendAudit(rows, session, [
      {
        tenant: scope.tenant,
        ...(key.customer ? { customer: key.customer } : {}),
        stream: `key/${key.id}`,
        at: new Date(now()).toISOString(),
        actor: { id: scope.actor.id, kind: scope.actor.kind },
        action,
        ...(reason === undefined ? {} : { reason }),
        record: { type: 'key', id: key.id, rev: key.revokedAt === undefined ? 1 : 2, hash: hashOf(key) },
        changes: [{ path: '/role', old: null, new: key.role }],
        cause: { requestId: scope.requestId },
      },
    ]);
  const rowOf = (session: Session, tenant: string, id: string) =>
    rows.keys.findOne({ tenant, 'key.id': id }, { session });
  const insert = async (session: Session, scope: Scope, draft: KeyDraft, secret: string): Promise<NewKey> => {
    const { tenant, actor } = scope;
    const usedId = actor.kind === 'key' ? actor.id : scope.key?.id;
    const used = usedId === undefined ? null : await rowOf(session, tenant, usedId);
    const createdBy = creatorsOf(actor, used?.key);
    const key: ApiKey = {
      id: randomUUID(),
      tenant,
      ...draft,
      ...(createdBy.length > 0 && { createdBy }),
      prefix: secret.slice(0, 9),
      createdAt: now(),
    };
    for (const person of new Set([key.person ?? [], createdBy].flat()))
      await refuseDeactivated(rows, session, tenant, person);
    await rows.keys.insertOne({ _id: sha256(secret), tenant, key }, { session });
    await note(session, scope, key, 'key.created');
    const created = { kind: 'key-created', about: key.id, detail: { role: key.role } } as const;
    await recordSecurityEvent(rows, session, scope, created, now());
    return { secret, key };
  };
  const revoke = async (session: Session, scope: Scope, id: string, reason: string) => {
    const row = await rowOf(session, scope.tenant, id);
    if (!row || row.key.revokedAt !== undefined) return row?.key;
    const key = { ...row.key, revokedAt: now() };
    await rows.keys.replaceOne({ _id: row._id }, { tenant: row.tenant, key }, { session });
    await note(session, scope, key, 'key.revoked', reason);
    return key;
  };
  return {
    create: (scope, { period, ...draft }, secret = randomSecret()) =>
      transact(async (session) => {
        const created = await insert(session, scope, draft, secret);
        const { id, person = id, name: reason, expiresAt } = created.key;
        if (period) await setAuditPeriod(context, session, scope, { person, ...period, reason, expiresAt });
        return created;
      }),
    rotate: (scope, id, reason) =>
      transact(async (session) => {
        const old = (await rowOf(session, scope.tenant, id))?.key;
        if (!old || old.revokedAt !== undefined || old.expiresAt <= now())
          throw new DomainError('identity.conflict', msg('key.ended', { id }));
        await revoke(session, scope, id, reason);
        const { role, name, expiresAt, customer, person, channel } = old;
        const draft = {
          role,
          name,
          expiresAt,
          ...(customer !== undefined && { customer }),
          ...(person !== undefined && { person }),
          ...(channel !== undefined && { channel }),
        };
        const created = await insert(session, scope, draft, randomSecret());
        await moveAuditGrants(context, session, scope, { from: id, to: created.key.id, reason });
        return created;
      }),
    async find(secret) {
      const key = await findByHash(sha256(secret));
      return key && (await isFeeHidden(rows, key.tenant, [key.role])) ? { ...key, isFeeHidden: true } : key;
    },
    async list({ tenant }) {
      return (await rows.keys.find({ tenant }).sort({ _id: 1 }).toArray()).map((r) => r.key);
    },
    authorise: (scope, id, isAuthorised, reason) =>
      transact(async (session) => {
        const { tenant, customer = '', actor } = scope;
        const row = await rows.keys.findOne({ tenant, 'key.id': id, 'key.customer': customer }, { session });
        if (!row || row.key.revokedAt !== undefined) return undefined;
        const { authorised, ...rest } = row.key;
        if (isAuthorised === (authorised !== undefined)) return row.key;
        const key = isAuthorised ? { ...rest, authorised: { by: actor.id, at: now() } } : rest;
        await rows.keys.replaceOne({ _id: row._id }, { tenant, key }, { session });
        await note(session, scope, key, isAuthorised ? 'key.authorised' : 'key.deauthorised', reason);
        return key;
      }),
    revoke: (scope, id, reason) => transact((session) => revoke(session, scope, id, reason)),
  };
};
