import { randomBytes, randomUUID } from 'node:crypto';
import { isUnprivileged, rolesAt } from '@perennial/domain/platform/people/roles';
import { sessionMs } from '@perennial/domain/platform/people/sign-in';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { sha256 } from '../../core/hash.ts';
import type { Cause } from '../audit/entry.ts';
import { cached } from '../reference/cache.ts';
import { isFeeHidden, readSettings } from '../vendor/read-settings.ts';
import { clerkRepository } from './clerks.ts';
import { note } from './note.ts';
import type { Clerk, KnownSession } from './port.ts';
import type { SessionRow } from './rows.ts';

/** Seen again within this, the row is not written again: idleness is then counted from a little earlier. */
const seenEveryMs = 10_000;
const keptMs = 30 * 86_400_000;

/** The `account` of clerks' sessions. */
const noAccount = 'portal-code';

const viewOf = (row: SessionRow): Omit<KnownSession, 'roles'> => {
  const { _id, expiresAt, forgetAt: _forgetAt, pendingCode: _pendingCode, idleMs, ...session } = row;
  return { ...session, endsAt: Math.min(row.seenAt + idleMs, expiresAt) };
};

export const sessionRepository = (context: StoreContext) => {
  const { rows, transact, now } = context;
  const clerks = clerkRepository(context);
  const isLive = (row: SessionRow): boolean => row.revokedAt === undefined && now() < viewOf(row).endsAt;
  const revokeRow = (cause: Cause, hash: string, reason: string): Promise<boolean> =>
    transact(async (session) => {
      const row = await rows.sessions.findOne({ _id: hash }, { session });
      if (!row || row.revokedAt !== undefined) return false;
      const revokedAt = now();
      await rows.sessions.updateOne({ _id: hash }, { $set: { revokedAt } }, { session });
      await note(rows, session, cause, {
        type: 'session',
        id: row.id,
        action: 'session.revoked',
        at: revokedAt,
        rev: 2,
        record: { ...viewOf(row), revokedAt },
        reason,
      });
      return true;
    });
  const touch = async (row: SessionRow): Promise<void> => {
    if (isLive(row) && now() - row.seenAt >= seenEveryMs)
      await rows.sessions.updateOne({ _id: row._id }, { $set: { seenAt: now() } });
  };
  const ofClerk = async (row: SessionRow, token: string): Promise<KnownSession | undefined> => {
    const email = Buffer.from(token.split('~')[1] ?? '', 'base64url').toString();
    const clerk = (await clerks.find(row.tenant, email)).find(({ id }) => id === row.person);
    if (!clerk) return undefined;
    const roles = ['customer'] as const;
    return {
      ...viewOf(row),
      ...(!clerk.seesFee && (await isFeeHidden(rows, row.tenant, roles)) && { isFeeHidden: true }),
      customer: clerk.customer,
      enrolled: true,
      clerk,
      roles,
    };
  };
  const open = async (
    cause: Cause,
    {
      token,
      ...given
    }: { token: string; person: string; account: string; enrolled: boolean; userAgent?: string },
  ): Promise<void> => {
    const at = now();
    const row: SessionRow = {
      _id: sha256(token),
      id: randomUUID(),
      tenant: cause.tenant,
      ...given,
      createdAt: at,
      seenAt: at,
      idleMs: (await readSettings(rows, cause.tenant)).idleMinutes * 60_000,
      expiresAt: at + sessionMs,
      forgetAt: new Date(at + keptMs),
    };
    await transact(async (session) => {
      await rows.sessions.insertOne(row, { session });
      await note(rows, session, cause, {
        type: 'session',
        id: row.id,
        action: 'session.opened',
        at,
        record: viewOf(row),
        changes: [{ path: '/account', old: null, new: row.account }],
      });
    });
  };
  return {
    open,
    /** Returns the token of a session that has only the `customer` role, and lasts only while its holder is a clerk. */
    async openForClerk({ tenant, id, email }: Clerk, requestId: string, userAgent?: string): Promise<string> {
      // The address is in the token, which the row's hash covers, so that no session row holds one.
      const token = `${randomBytes(32).toString('base64url')}~${Buffer.from(email).toString('base64url')}`;
      await open(
        { tenant, actor: { id, kind: 'customer' }, requestId },
        { token, person: id, account: noAccount, enrolled: false, ...(userAgent && { userAgent }) },
      );
      return token;
    },
    /** By token, whatever its tenant and even if it has ended. Counts as activity unless it is a background request. */
    async find(token: string, isBackground = false): Promise<KnownSession | undefined> {
      const row = await rows.sessions.findOne({ _id: sha256(token) });
      if (!row) return undefined;
      const { tenant, person, account } = row;
      if (account === noAccount) {
        const found = await ofClerk(row, token);
        if (found && !isBackground) await touch(row);
        return found;
      }
      const [login, [grants, training]] = await Promise.all([
        rows.logins.findOne({ _id: account }),
        cached(rows, tenant, `roles/${person}`, () =>
          Promise.all([
            rows.grants.find({ tenant, person }).toArray(),
            rows.training.find({ tenant, person }).toArray(),
          ]),
        ),
      ]);
      if (!login) return undefined;
      const at = now();
      if (!isBackground) await touch(row);
      const roles = rolesAt(
        grants.map((g) => g.grant),
        training.map((t) => t.record),
        at,
      );
      // Checked at every request, so that a sent code stops being enough as soon as the person gains a role.
      const isCodeEnough =
        !row.enrolled && isUnprivileged(roles) && (await readSettings(rows, tenant)).signInCodes;
      return {
        ...viewOf(row),
        ...(isCodeEnough && { isCodeEnough, enrolled: row.byCode === true }),
        ...(login.usesCodes && !row.enrolled && !row.byCode && { needsCode: true }),
        ...(login.customer === undefined ? {} : { customer: login.customer }),
        ...((await isFeeHidden(rows, tenant, roles)) && { isFeeHidden: true }),
        roles,
      };
    },
    /** The person's own that have not ended. */
    async list({ tenant }: Scope, person: string): Promise<Omit<KnownSession, 'roles'>[]> {
      const found = await rows.sessions.find({ tenant, person }).sort({ _id: 1 }).toArray();
      return found.filter(isLive).map(viewOf);
    },
    async revoke(cause: Cause, person: string, id: string, reason: string): Promise<boolean> {
      const found = await rows.sessions.find({ tenant: cause.tenant, person }).toArray();
      const row = found.find((one) => one.id === id);
      return row !== undefined && revokeRow(cause, row._id, reason);
    },
    /** By its own token: signing out. */
    async end(token: string, requestId: string): Promise<void> {
      const row = await rows.sessions.findOne({ _id: sha256(token) });
      if (!row) return;
      const actor = { id: row.person, kind: 'person' } as const;
      await revokeRow({ tenant: row.tenant, actor, requestId }, row._id, 'signed out');
    },
    /** Ends every session of an account but `exceptId`, and returns their number. */
    async revokeAll(cause: Cause, account: string, reason: string, exceptId?: string): Promise<number> {
      const found = await rows.sessions.find({ tenant: cause.tenant, account }).toArray();
      const ending = found.filter((row) => isLive(row) && row.id !== exceptId);
      const done = await Promise.all(ending.map((row) => revokeRow(cause, row._id, reason)));
      return done.filter(Boolean).length;
    },
  };
};
