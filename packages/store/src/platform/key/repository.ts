import { randomBytes, randomUUID } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { LRUCache } from 'lru-cache';
import { rowsById } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { hashOf, sha256 } from '../../core/hash.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { moveAuditGrants, setAuditPeriod } from '../audit-grant/follow.ts';
import { refuseDeactivated } from '../identity/refuse-deactivated.ts';
import { cached } from '../reference/cache.ts';
import { recordSecurityEvent } from '../security-event/record.ts';
import { isFeeHidden } from '../vendor/read-settings.ts';
import { creatorsOf } from './creators.ts';
import type { ApiKey, KeyDraft, NewKey } from './port.ts';

const randomSecret = (): string => `pk_${randomBytes(32).toString('base64url')}`;

export const keyRepository = (context: StoreContext) => {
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
    /**
     * Returns the secret (`pk_` + 256 bit, base64url) this one time; only its SHA-256 is stored. Random unless `secret` is given.
     * `period` gives an auditor's key its audit grant.
     */
    create: (
      scope: Scope,
      { period, ...draft }: KeyDraft & Pick<Scope, 'period'>,
      secret: string = randomSecret(),
    ): Promise<NewKey> =>
      transact(async (session) => {
        const created = await insert(session, scope, draft, secret);
        const { id, person = id, name: reason, expiresAt } = created.key;
        if (period) await setAuditPeriod(context, session, scope, { person, ...period, reason, expiresAt });
        return created;
      }),
    /**
     * Revokes the key, and creates one with the same rights and expiry, whose creator is the caller. An owner's
     * authorisation does not carry over. @throws DomainError `identity.conflict` unless the key is active.
     */
    rotate: (scope: Scope, id: string, reason: string): Promise<NewKey> =>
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
    /** By secret, whatever its tenant; expiry and revocation are the caller's to judge. */
    async find(secret: string): Promise<(ApiKey & Pick<Scope, 'isFeeHidden'>) | undefined> {
      const key = await findByHash(sha256(secret));
      return key && (await isFeeHidden(rows, key.tenant, [key.role])) ? { ...key, isFeeHidden: true } : key;
    },
    async list({ tenant }: Scope): Promise<ApiKey[]> {
      return (await rows.keys.find({ tenant }).sort({ _id: 1 }).toArray()).map((r) => r.key);
    },
    /** Undefined unless the key is one of the scope's customer, and is not revoked. */
    authorise: (
      scope: Scope,
      id: string,
      isAuthorised: boolean,
      reason: string,
    ): Promise<ApiKey | undefined> =>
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
    /** Undefined when there is none; revoking again changes nothing. */
    revoke: (scope: Scope, id: string, reason: string): Promise<ApiKey | undefined> =>
      transact((session) => revoke(session, scope, id, reason)),
  };
};
