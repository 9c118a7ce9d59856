import { DomainError } from '@perennial/domain/errors';
import { lockMs, maxFailures } from '@perennial/domain/platform/people/sign-in';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { Cause } from '../audit/entry.ts';
import { refuseErased } from '../erasure/refuse-erased.ts';
import { noteAccountChange } from './account-changes.ts';
import { note } from './note.ts';
import type { Login, SecretChange, SignInFailure } from './port.ts';
import { notifyOfReset } from './reset-notice.ts';
import type { LoginRow } from './rows.ts';

const viewOf = ({
  _id,
  failures: _f,
  totpStep: _t,
  usesCodes: _u,
  codesSentAt: _c,
  rev: _r,
  ...login
}: LoginRow): Login => ({
  account: _id,
  ...login,
});

/** Before sign-in nobody is known but the account itself. */
const bySelf = ({ tenant, person }: LoginRow, requestId: string): Cause => ({
  tenant,
  actor: { id: person, kind: 'person' },
  requestId,
});

type Edit = {
  cause: Cause;
  action: string;
  set?: Partial<LoginRow>;
  unset?: ('lockedUntil' | 'signingSuspended' | 'usesCodes')[];
  reason?: string;
};

export const loginRepository = ({ rows, transact, now }: StoreContext) => {
  const edit = async (session: Session, row: LoginRow, { cause, action, set, unset = [], reason }: Edit) => {
    const rev = row.rev + 1;
    const changed: LoginRow = { ...row, ...set, rev };
    for (const key of unset) delete changed[key];
    await rows.logins.replaceOne({ _id: row._id }, changed, { session });
    await note(rows, session, cause, {
      type: 'login',
      id: row._id,
      ...(row.customer === undefined ? {} : { customer: row.customer }),
      action,
      at: now(),
      rev,
      record: viewOf(changed),
      ...(reason === undefined ? {} : { reason }),
    });
    if (set?.signingSuspended)
      await noteAccountChange(rows, session, cause, { person: row.person, kind: 'secondFactor', at: now() });
    if (action === 'login.totpForgotten') await notifyOfReset(rows, session, viewOf(changed), now());
    return changed;
  };
  /** Decides on the row inside the transaction; undefined leaves everything as it is. */
  const change = (
    account: string,
    decide: (row: LoginRow) => Edit | undefined,
  ): Promise<LoginRow | undefined> =>
    transact(async (session) => {
      const row = await rows.logins.findOne({ _id: account }, { session });
      const wanted = row === null ? undefined : decide(row);
      return row === null || wanted === undefined ? (row ?? undefined) : edit(session, row, wanted);
    });
  const ofTenant = (cause: Cause, account: string, decide: (row: LoginRow) => Edit | undefined) =>
    change(account, (row) => (row.tenant === cause.tenant ? decide(row) : undefined)).then((row) =>
      row?.tenant === cause.tenant ? viewOf(row) : undefined,
    );
  return {
    /** @throws DomainError `identity.conflict` where the account or the address is taken. */
    async attach(
      cause: Cause,
      {
        account,
        person,
        customer,
        email,
        signingSuspended,
      }: Pick<Login, 'account' | 'person' | 'customer' | 'email' | 'signingSuspended'>,
    ): Promise<Login> {
      const row: LoginRow = {
        _id: account,
        tenant: cause.tenant,
        person,
        ...(customer === undefined ? {} : { customer }),
        email: email.toLowerCase(),
        failures: 0,
        ...(signingSuspended === undefined ? {} : { signingSuspended }),
        rev: 1,
      };
      await transact(async (session) => {
        await refuseErased(rows, session, cause.tenant, [person]);
        const taken = await rows.logins.findOne({ email: row.email }, { session });
        if (taken || (await rows.logins.findOne({ _id: account }, { session })))
          throw new DomainError('identity.conflict', msg('account.loginExists'));
        await rows.logins.insertOne(row, { session });
        await note(rows, session, cause, {
          type: 'login',
          id: account,
          ...(customer === undefined ? {} : { customer }),
          action: 'login.attached',
          at: now(),
          record: viewOf(row),
          changes: [{ path: '/person', old: null, new: person }],
        });
      });
      return viewOf(row);
    },
    /** Whatever its tenant: who signs in names an address only. */
    async byEmail(email: string): Promise<Login | undefined> {
      const row = await rows.logins.findOne({ email: email.toLowerCase() });
      return row ? viewOf(row) : undefined;
    },
    async get(account: string): Promise<Login | undefined> {
      const row = await rows.logins.findOne({ _id: account });
      return row ? viewOf(row) : undefined;
    },
    async ofPerson(tenant: string, person: string): Promise<Login[]> {
      return (await rows.logins.find({ tenant, person }).sort({ _id: 1 }).toArray()).map(viewOf);
    },
    async list({ tenant }: Scope): Promise<Login[]> {
      return (await rows.logins.find({ tenant }).sort({ _id: 1 }).toArray()).map(viewOf);
    },
    /** Counts towards the lock, which the `maxFailures`th sets; each is an event, the lock one of its own. */
    async failed(
      account: string,
      why: SignInFailure | 'wrong-code',
      requestId: string,
    ): Promise<Login | undefined> {
      const row = await change(account, (login) => {
        const failures =
          (login.lockedUntil !== undefined && login.lockedUntil <= now() ? 0 : login.failures) + 1;
        const locks = failures >= maxFailures;
        return {
          cause: bySelf(login, requestId),
          action: locks ? 'security.lockedOut' : 'security.signInFailed',
          set: { failures, ...(locks ? { lockedUntil: now() + lockMs } : {}) },
          ...(locks ? {} : { unset: ['lockedUntil'] }),
          reason: why,
        };
      });
      return row ? viewOf(row) : undefined;
    },
    /** Signed in or signed with every factor: the count starts anew. */
    async succeeded(account: string): Promise<void> {
      await change(account, (login) =>
        login.failures === 0 && login.lockedUntil === undefined
          ? undefined
          : {
              cause: bySelf(login, 'sign-in'),
              action: 'login.failuresCleared',
              set: { failures: 0 },
              unset: ['lockedUntil'],
            },
      );
    },
    /** Ends a lockout early and clears the count of failures. */
    async unlock(cause: Cause, account: string, reason: string): Promise<void> {
      await ofTenant(cause, account, (row) =>
        row.failures === 0 && row.lockedUntil === undefined
          ? undefined
          : { cause, action: 'login.unlocked', set: { failures: 0 }, unset: ['lockedUntil'], reason },
      );
    },
    /** The step of the newest code that was used, or 0. */
    lastTotpStep: async (account: string): Promise<number> =>
      (await rows.logins.findOne({ _id: account }))?.totpStep ?? 0,
    /** False where a code of this step or of a later one was used before. `step`: Unix time / 30 s. */
    async claimTotp(account: string, step: number, requestId: string): Promise<boolean> {
      // Set anew at every run: the transaction may be repeated.
      let claimed = false;
      await change(account, (login) => {
        claimed = login.totpStep === undefined || login.totpStep < step;
        return claimed
          ? { cause: bySelf(login, requestId), action: 'login.totpUsed', set: { totpStep: step } }
          : undefined;
      });
      return claimed;
    },
    /** Puts on record what was changed behind this port, at once afterwards: secrets live with the sign-in library. */
    async changed(cause: Cause, account: string, what: SecretChange, reason?: string): Promise<void> {
      await ofTenant(cause, account, () => ({
        cause,
        action: `login.${what}`,
        unset: what === 'totpForgotten' ? ['usesCodes'] : [],
        ...(reason === undefined ? {} : { reason }),
      }));
    },
    /** Ends the right to sign, until restored; undefined for another tenant's account. */
    suspendSigning: (cause: Cause, account: string, reason: string): Promise<Login | undefined> =>
      ofTenant(cause, account, () => ({
        cause,
        action: 'login.signingSuspended',
        set: { signingSuspended: { since: now(), by: cause.actor.id, reason } },
        reason,
      })),
    restoreSigning: (cause: Cause, account: string, reason: string): Promise<Login | undefined> =>
      ofTenant(cause, account, (row) =>
        row.signingSuspended === undefined
          ? undefined
          : { cause, action: 'login.signingRestored', unset: ['signingSuspended'], reason },
      ),
  };
};
