/** RFC 6238 with SHA-1, 6 digits and 30 s, as authenticator apps use it. */
import { Secret, TOTP } from 'otpauth';

export const stepMs = 30_000;

export const totpCode = (secret: string, timestamp: number): string =>
  TOTP.generate({ secret: Secret.fromUTF8(secret), timestamp });

/** Returns the 30-second step that the code belongs to, at most one away from `now`, or undefined for a wrong code. */
export const totpStep = (secret: string, code: string, now: number): number | undefined => {
  if (!/^\d{6}$/.test(code)) return undefined;
  const delta = TOTP.validate({ token: code, secret: Secret.fromUTF8(secret), timestamp: now, window: 1 });
  return delta === null ? undefined : Math.floor(now / stepMs) + delta;
};
