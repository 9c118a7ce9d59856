/** The second factor that a "Forgot password" link needs. An emailed code never counts: it reaches the same mailbox. */
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Login, SignInFailure } from '@perennial/store/platform/identity/port';
import { totpFault } from '../check-totp.ts';
import { type Assertion, clientDataOf } from '../passkeys/assertion.ts';
import { provePasskey } from '../passkeys/prove.ts';
import { refuseLocked } from '../refuse-locked.ts';
import type { AuthDeps } from '../routes/auth-routes.ts';

export type RecoveryDeps = Pick<AuthDeps, 'store' | 'identity' | 'now'>;
type Proof = { code?: string | undefined; assertion?: Assertion | undefined };

export const factorsOf = async (
  { store, identity }: RecoveryDeps,
  { tenant, person, account }: Login,
): Promise<{ totp: boolean; passkey: boolean }> => ({
  totp: (await identity.accounts.totpSecret(account)) !== undefined,
  passkey: (await store.identity.passkeys.ofPerson(tenant, person)).some((one) => one.account === account),
});

const faultOf = async (
  { store, identity, now }: RecoveryDeps,
  account: string,
  { code, assertion }: Proof,
  requestId: string,
): Promise<SignInFailure | undefined> => {
  if (assertion) {
    const challenge = clientDataOf(assertion)?.challenge ?? '';
    if ((await store.identity.ceremonies.take(challenge))?.purpose !== 'sign-in') return 'wrong-challenge';
    const proven = await provePasskey({ store, party: identity.party }, assertion, {
      challenge,
      fits: (passkey) => passkey.account === account,
      requestId,
    });
    return 'fault' in proven ? proven.fault : undefined;
  }
  const secret = await identity.accounts.totpSecret(account);
  if (code === undefined || secret === undefined)
    throw new DomainError('auth.invalid', msg('account.factorRequired'));
  return totpFault(store, { account, secret, code, now: now(), requestId });
};

/** Call it inside `identity.serially`. A wrong proof counts towards the lockout. @throws DomainError `auth.*` */
export const requireFactor = async (
  deps: RecoveryDeps,
  account: string,
  proof: Proof,
  requestId: string,
): Promise<void> => {
  const { logins } = deps.store.identity;
  const login = await logins.get(account);
  if (!login) throw new DomainError('auth.invalid', msg('account.noLogin'));
  refuseLocked(login, deps.now());
  const fault = await faultOf(deps, account, proof, requestId);
  if (fault === undefined) return logins.succeeded(account);
  refuseLocked((await logins.failed(account, fault, requestId)) ?? login, deps.now());
  const message = proof.assertion ? msg('account.passkeyNotAccepted') : msg('account.wrongCode');
  throw new DomainError('auth.invalid', message, { errors: [{ path: '', code: fault, ...message }] });
};
