/** A small identity: passwords by scrypt, RFC 6238 codes that count once. It proves people as the real one does. */
import { randomBytes, scryptSync, timingSafeEqual } from 'node:crypto';
import { HOTP, Secret } from 'otpauth';
import type { ApprovalDeps } from '../api-deps.ts';

type Login = { account: string; salt: string; hash: Buffer; secret: Buffer; used: Set<number> };

/** At the least cost, because these passwords protect nothing. */
const hashOf = (password: string, salt: string): Buffer => scryptSync(password, salt, 32, { N: 2 });

const codeAt = (secret: Buffer, step: number): string =>
  HOTP.generate({ secret: Secret.fromHex(secret.toString('hex')), counter: step });

const stepOf = (now: number): number => Math.floor(now / 30_000);

export const testIdentity = () => {
  const logins = new Map<string, Login[]>();
  const enrol = (person: string, password: string, account = `login-${person}`): void => {
    const salt = randomBytes(8).toString('hex');
    const login = {
      account,
      salt,
      hash: hashOf(password, salt),
      secret: randomBytes(20),
      used: new Set<number>(),
    };
    logins.set(person, [...(logins.get(person) ?? []), login]);
  };
  const totp = (person: string, now: number, account = `login-${person}`): string => {
    const login = logins.get(person)?.find((one) => one.account === account);
    if (!login) throw new Error(`${person} has no such login`);
    return codeAt(login.secret, stepOf(now));
  };
  const verifyStepUp: ApprovalDeps['verifyStepUp'] = async ({ person, proof, now }) => {
    if (!('password' in proof)) return { ok: false, reason: 'wrong-assertion' };
    const login = (logins.get(person) ?? []).find((one) =>
      timingSafeEqual(hashOf(proof.password, one.salt), one.hash),
    );
    if (!login) return { ok: false, reason: 'wrong-password' };
    const step = stepOf(now);
    if (codeAt(login.secret, step) !== proof.totp) return { ok: false, reason: 'wrong-totp' };
    if (login.used.has(step)) return { ok: false, reason: 'replayed-totp' };
    login.used.add(step);
    return { ok: true, account: login.account, method: 'password+totp' };
  };
  return { enrol, totp, verifyStepUp };
};
