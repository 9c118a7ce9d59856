/** The public API, as anybody uses it. */
import { randomUUID } from 'node:crypto';
import { setTimeout as rest } from 'node:timers/promises';
import { nextCode } from '@perennial/devstack/demo/login';
import { type SoftAuthenticator, softAuthenticator } from '@perennial/devstack/passkey/authenticator';
import { z } from 'zod';
import type { DemoPerson } from './stack.ts';

const problem = z.looseObject({ missing: z.array(z.string()).default([]) });

export class Refused extends Error {
  readonly status: number;
  /** What has to be there first: approvals by their numbers. */
  readonly missing: readonly string[];
  constructor(status: number, message: string, missing: readonly string[] = []) {
    super(message);
    this.status = status;
    this.missing = missing;
  }
}

export type Call = <T extends z.ZodType>(
  method: 'GET' | 'POST' | 'PUT' | 'DELETE',
  path: string,
  shape: T,
  body?: object | string,
) => Promise<z.output<T>>;

/** 503 means: safe to repeat with the same key, and not for long. */
const tries = 40;
const pauseMs = 500;

export const callAs =
  (base: string, token: string): Call =>
  async (method, path, shape, body) => {
    const yaml = typeof body === 'string';
    const request = {
      method,
      headers: {
        Authorization: `Bearer ${token}`,
        ...(method === 'POST' ? { 'Idempotency-Key': randomUUID() } : {}),
        ...(body === undefined ? {} : { 'Content-Type': yaml ? 'application/yaml' : 'application/json' }),
      },
      ...(body === undefined ? {} : { body: yaml ? body : JSON.stringify(body) }),
    };
    for (let attempt = 1; ; attempt += 1) {
      const response = await fetch(`${base}${path}`, request);
      const text = await response.text();
      if (response.ok) return shape.parse(text === '' ? {} : JSON.parse(text));
      if (response.status !== 503 || attempt === tries)
        throw new Refused(
          response.status,
          `${method} ${path}: ${response.status} ${text}`,
          problem.parse(JSON.parse(text)).missing,
        );
      await rest(pauseMs);
    }
  };

export type Session = { call: Call; intake: string; token: string; person: DemoPerson };

export const signIn = async (intake: string, person: DemoPerson): Promise<Session> => {
  const { email, password } = person;
  const first = z.looseObject({ token: z.string().optional() });
  const response = await fetch(`${intake}/auth/sign-in/email`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ email, password }),
  });
  if (!response.ok) throw new Refused(response.status, await response.text());
  const cookie = response.headers
    .getSetCookie()
    .map((one) => one.split(';')[0])
    .join('; ');
  const verified = await fetch(`${intake}/auth/two-factor/verify-totp`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'Cookie': cookie, 'Origin': new URL(intake).origin },
    body: JSON.stringify({ code: await nextCode(person) }),
  });
  if (!verified.ok) throw new Refused(verified.status, await verified.text());
  const { token } = first.parse(await verified.json());
  if (token === undefined) throw new Error(`failed to sign in ${email}: the response has no token`);
  return { call: callAs(intake, token), intake, token, person };
};

/** Somebody who signs with a passkey: one after the other, where every code of an app is good for one signature. */
export type Signer = Session & { passkey: SoftAuthenticator };

const asked = z.object({ challenge: z.string() });

export const withPasskey = async (session: Session): Promise<Signer> => {
  const { call, intake, person } = session;
  const passkey = softAuthenticator();
  const proof = { password: person.password, totp: await nextCode(person) };
  const { challenge } = await call('POST', '/auth/passkeys/options', asked, proof);
  const credential = passkey.create({ challenge, origin: new URL(intake).origin });
  await call('POST', '/auth/passkeys', z.unknown(), { name: 'demo', credential });
  return { ...session, passkey };
};

const toSign = z.object({
  challenge: z.string(),
  manifest: z.looseObject({ meaning: z.string() }),
  passkey: asked,
});

/** Reads what is signed, and lets the passkey answer for exactly that. */
export const sign = async (
  { call, intake, passkey }: Signer,
  approval: string,
  emergency?: { purpose: 'break-glass'; reason: string },
): Promise<void> => {
  const body = { authentication: 'passkey', credential: passkey.id, ...emergency };
  const given = await call('POST', `/v1/approvals/${approval}/challenge`, toSign, body);
  await call('POST', `/v1/approvals/${approval}/${emergency?.purpose ?? 'sign'}`, z.unknown(), {
    reason: emergency?.reason,
    challenge: given.challenge,
    meaning: given.manifest.meaning,
    verdict: 'approve',
    assertion: passkey.get({ challenge: given.passkey.challenge, origin: new URL(intake).origin }),
  });
};

/** The run tells of an approval as soon as it asks for it; its own workflow writes it down a moment later. */
export const isThere = async ({ call }: Pick<Session, 'call'>, approval: string): Promise<boolean> => {
  try {
    await call('GET', `/v1/approvals/${approval}`, z.unknown());
    return true;
  } catch (error) {
    if (error instanceof Refused && error.status === 404) return false;
    throw error;
  }
};
