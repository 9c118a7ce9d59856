/** Invitations, sign-in, and the codes of a person's authenticator app. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Secret, TOTP } from 'otpauth';
import { textAt } from '../json.ts';
import { post, type Reply, send } from './client.ts';
import { codeIn } from './mailbox.ts';
import type { Person, World } from './model.ts';

export const password = 'correct horse battery';
const periodMs = 30_000;

/** Each code works once, and the server accepts those of the present period and the next. */
export const hasFreshCode = ({ account }: Person): boolean =>
  account !== undefined && account.usedStep <= Math.floor(Date.now() / periodMs);

/** Waits if both codes have been used. */
export const nextCode = async ({ account, email }: Person): Promise<string> => {
  if (!account) throw new Error(`${email} has no authenticator`);
  account.usedStep = Math.max(account.usedStep + 1, Math.floor(Date.now() / periodMs));
  await sleep(Math.max(0, (account.usedStep - 1) * periodMs - Date.now()));
  const totp = new TOTP({ secret: Secret.fromBase32(account.secret) });
  return totp.generate({ timestamp: account.usedStep * periodMs });
};

const cookieOf = ({ headers }: Reply): string =>
  headers
    .getSetCookie()
    .map((cookie) => cookie.split(';')[0])
    .join('; ');

const enrol = async (world: World, person: Person): Promise<void> => {
  const { totpURI } = await post<{ totpURI: string }>(world, person, '/auth/two-factor/enable', { password });
  person.account = {
    login: person.email,
    secret: new URL(totpURI).searchParams.get('secret') ?? '',
    // The server remembers the last code across a reset.
    usedStep: person.account?.usedStep ?? 0,
  };
  const { token } = await post<{ token: string }>(world, person, '/auth/two-factor/verify-totp', {
    code: await nextCode(person),
  });
  person.token = token;
};

/** Somebody without a second factor enrols one. They are left without a session if the product refuses them. */
export const signIn = async (world: World, person: Person): Promise<void> => {
  person.token = undefined;
  const json = { email: person.account?.login ?? person.email, password };
  const first = await send(world, person, '/auth/sign-in/email', { method: 'POST', json });
  if (!first.ok) return;
  person.token = textAt(first.json, 'token');
  if (person.token) return enrol(world, person);
  const second = await send(world, person, '/auth/two-factor/verify-totp', {
    method: 'POST',
    json: { code: await nextCode(person) },
    headers: { Origin: world.urls.intake, Cookie: cookieOf(first) },
  });
  person.token = textAt(second.json, 'token');
};

/** For a contact without an account. */
export const signInByCode = async (world: World, person: Person): Promise<void> => {
  const { email } = person;
  const { challenge } = await post<{ challenge: string }>(world, person, '/auth/sign-in/code', { email });
  const mail = await world.mailbox.find(email, (one) => Boolean(codeIn(one)), 60_000);
  if (!mail) throw new Error(`${email} was mailed no sign-in code`);
  const json = { challenge, code: codeIn(mail) ?? '' };
  const reply = await send(world, person, '/auth/sign-in/code/verify', { method: 'POST', json });
  if (!reply.ok) throw new Error(`${email} could not sign in with the mailed code: ${reply.text}`);
  person.token = cookieOf(reply);
};

/** Also for the link of a password reset. */
export const acceptInvitation = async (world: World, person: Person, link: string): Promise<Reply> => {
  const json = { token: new URL(link).hash.slice(1), password, acknowledged: true };
  const reply = await send(world, person, '/auth/links/accept', { method: 'POST', json });
  if (reply.ok) await signIn(world, person);
  return reply;
};
