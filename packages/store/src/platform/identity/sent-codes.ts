import { randomInt } from 'node:crypto';
import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { DomainError } from '@perennial/domain/errors';
import { sentCode } from '@perennial/domain/platform/people/sign-in';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { sha256 } from '../../core/hash.ts';
import type { Session } from '../../core/transaction.ts';
import { notify } from '../notification/notify.ts';
import { queueDeliveries } from '../notification/queue.ts';
import { note } from './note.ts';
import type { Cause, PasskeyMail } from './port.ts';
import type { LoginRow, SessionRow } from './rows.ts';

const codeHash = (token: string, code: string): string => sha256(`${token}/${code}`);

const refuseTooSoon = (sentAt: readonly number[], at: number): void => {
  const allowedAt = Math.max(
    (sentAt.at(-1) ?? 0) + sentCode.resendMs,
    (sentAt.at(-sentCode.maxPerHour) ?? 0) + hourMs,
  );
  if (at >= allowedAt) return;
  const retryAfterS = Math.ceil((allowedAt - at) / 1_000);
  const message = msg('account.codeTooSoon', { minutes: Math.ceil(retryAfterS / 60) });
  throw new DomainError('limit.rate', message, {
    retryAfterS,
    errors: [{ path: '', code: 'codeTooSoon', ...message }],
  });
};

/** Second-factor codes that are sent to the user. Each belongs to the session whose token requested it. */
export const sentCodeRepository = ({ rows, transact, now }: StoreContext) => {
  /** Returns the session's login. */
  const updateSession = async (
    session: Session,
    token: string,
    set: Partial<SessionRow>,
  ): Promise<LoginRow> => {
    const row = await rows.sessions.findOneAndUpdate({ _id: sha256(token) }, { $set: set }, { session });
    const login = row && (await rows.logins.findOne({ _id: row.account }, { session }));
    if (!login) throw new DomainError('auth.invalid', msg('account.signInExpired'));
    return login;
  };

  const updateLogin = async (
    session: Session,
    cause: Cause,
    login: LoginRow,
    action: string,
    set: Partial<LoginRow>,
  ): Promise<void> => {
    const { _id, customer } = login;
    const rev = login.rev + 1;
    await rows.logins.updateOne({ _id }, { $set: { ...set, rev } }, { session });
    const record = { ...login, ...set, rev };
    await note(rows, session, cause, { type: 'login', id: _id, customer, action, at: now(), rev, record });
  };

  return {
    /** Replaces the session's earlier code. @throws DomainError `limit.rate` */
    send: (
      cause: Cause,
      token: string,
      { email, wecom, name, locale }: PasskeyMail & { wecom?: string | undefined },
    ): Promise<void> =>
      transact(async (session) => {
        const at = now();
        const code = String(randomInt(1_000_000)).padStart(6, '0');
        const pendingCode = { hash: codeHash(token, code), expiresAt: at + sentCode.validMs };
        const login = await updateSession(session, token, { pendingCode });
        const { _id: account, tenant, customer, person, codesSentAt = [] } = login;
        refuseTooSoon(codesSentAt, at);
        await updateLogin(session, cause, login, 'login.codeSent', {
          codesSentAt: [...codesSentAt, at].slice(-sentCode.maxPerHour),
        });
        const deliveries = notify({
          id: `sign-in-code/${tenant}/${account}/${at}`,
          tenant,
          customer,
          event: 'signInCode',
          about: account,
          now: at,
          to: [
            { id: person, locale, contacts: { email, wecom }, preferredChannel: wecom ? 'wecom' : 'email' },
          ],
          letter: { kind: 'signInCode', name, code, minutes: sentCode.validMs / 60_000 },
        });
        await queueDeliveries(rows, session, deliveries);
      }),
    /** True once, for the right code within its lifetime. */
    claim: (cause: Cause, token: string, code: string): Promise<boolean> =>
      transact(async (session) => {
        const _id = sha256(token);
        const row = await rows.sessions.findOne({ _id }, { session });
        if (row?.pendingCode?.hash !== codeHash(token, code) || row.pendingCode.expiresAt <= now())
          return false;
        const login = await updateSession(session, token, {
          pendingCode: { ...row.pendingCode, expiresAt: 0 },
        });
        await updateLogin(session, cause, login, 'login.codeUsed', {});
        return true;
      }),
    /** Marks a new session as opened with a claimed code. */
    accept: (cause: Cause, token: string): Promise<void> =>
      transact(async (session) => {
        const login = await updateSession(session, token, { byCode: true });
        await updateLogin(session, cause, login, 'login.signedInByCode', { usesCodes: true });
      }),
  };
};
