/** A new passkey: password and code first, so that a session left open adds none. */

import { DomainError } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import {
  challengeIn,
  registrationOptions,
  registrationShape,
  verifyRegistration,
} from '../passkeys/registration.ts';
import { passkeySchema } from '../responses.ts';
import type { StepUpResult } from '../step-up.ts';
import type { AuthRoutes } from './auth-routes.ts';
import { mailOf, passkeyOwner } from './passkey-owner.ts';
import { passkeyView } from './passkey-view.ts';

const most = 20;

const optionsBody = z.strictObject({
  password: z.string().min(1).max(128),
  totp: z.string().regex(/^\d{6}$/, rule('approval.codeFormat')),
});
export const passkeyName = z.string().trim().min(1, rule('account.deviceName')).max(60);
const registerBody = z.strictObject({ name: passkeyName, credential: registrationShape });

type Refused = Exclude<StepUpResult, { ok: true }>['reason'];

const unproven = (reason: Refused): DomainError => {
  if (reason === 'locked') return new DomainError('auth.locked', msg('account.locked'));
  if (reason === 'may-not-sign')
    return new DomainError('auth.forbidden', msg('account.confirmationRequired'));
  if (reason === 'not-enrolled') return new DomainError('identity.conflict', msg('account.noAuthenticator'));
  const path = reason === 'wrong-password' ? '/password' : '/totp';
  const message = {
    'wrong-password': msg('account.wrongPassword'),
    'wrong-totp': msg('account.wrongCode'),
    'replayed-totp': msg('account.usedCode'),
  }[reason === 'wrong-totp' || reason === 'replayed-totp' ? reason : 'wrong-password'];
  return new DomainError('auth.invalid', message, {
    errors: [{ path, code: reason, ...message }],
  });
};

export const passkeyRegisterRoutes: AuthRoutes = (app, deps) => {
  const { store, now, identity } = deps;
  const { passkeys, ceremonies, logins } = store.identity;
  const tag = 'Passkeys';
  const permission = { public: 'judged by the session; a passkey is its own account’s' };
  route(app, {
    method: 'post',
    path: '/auth/passkeys/options',
    permission,
    summary: 'Start registering a passkey',
    description:
      'Needs the password and a one-time code. Returns the options for `navigator.credentials.create`.',
    tag,
    body: optionsBody,
    response: z.object({ challenge: z.string() }).loose(),
    handle: async (c, { readBody, respond }) => {
      const owner = await passkeyOwner(c, deps);
      const { password, totp } = await readBody();
      const { tenant, person, account } = owner.session;
      const challengeHash = 'passkey-registration';
      const proven = await identity.verifyStepUp({
        tenant,
        person,
        proof: { password, totp },
        challengeHash,
        now: now(),
      });
      if (!proven.ok) throw unproven(proven.reason);
      const login = await logins.get(account);
      if (proven.account !== account || !login) throw unproven('wrong-password');
      const known = await passkeys.ofPerson(tenant, person);
      if (known.length >= most)
        throw new DomainError('identity.conflict', msg('account.tooManyPasskeys', { max: most }));
      const challenge = await ceremonies.begin('register', account);
      const { email, name } = await mailOf(deps, owner);
      const options = await registrationOptions(identity.party, { challenge, account, email, name, known });
      return respond({ ...options });
    },
  });
  route(app, {
    method: 'post',
    path: '/auth/passkeys',
    permission,
    summary: 'Register a passkey',
    tag,
    body: registerBody,
    statuses: { 201: 'The passkey. Its owner is notified by email' },
    response: passkeySchema,
    handle: async (c, { readBody, respond }) => {
      const owner = await passkeyOwner(c, deps);
      const { name, credential } = await readBody();
      const { person, account, customer } = owner.session;
      const challenge = challengeIn(credential.response.clientDataJSON) ?? '';
      const begun = await ceremonies.take(challenge);
      if (begun?.purpose !== 'register' || begun.account !== account)
        throw new DomainError('auth.expired', msg('account.registrationExpired'));
      const registered = await verifyRegistration(credential, challenge, identity.party);
      const passkey = await passkeys.add(
        owner.cause,
        { ...registered, person, account, name, ...(customer === undefined ? {} : { customer }) },
        await mailOf(deps, owner),
      );
      return respond(passkeyView(passkey), 201);
    },
  });
};
