/** Hands out authenticator codes that will be accepted. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { KnownSession } from '@perennial/store/platform/identity/port';
import type { AuthDeps } from '../routes/auth-routes.ts';
import { stepMs, totpCode } from '../totp.ts';

/**
 * Using a code cancels the earlier ones, and the demo's background runs sign as the same people as the visitor. So a code is
 * reserved for its session until it is used, or for 30 s.
 */
export const codeDispenser = ({ store, now }: AuthDeps) => {
  const reserved = new Map<string, { session: string; step: number; until: number }>();
  return async ({ id: session, account }: KnownSession, secret: string): Promise<string> => {
    for (;;) {
      const used = await store.identity.logins.lastTotpStep(account);
      const current = Math.floor(now() / stepMs);
      const other = reserved.get(account);
      const isTaken = other && other.session !== session && other.step > used && other.until > now();
      // A code is accepted at most one step early.
      if (!isTaken && used <= current) {
        const step = Math.max(current, used + 1);
        reserved.set(account, { session, step, until: now() + stepMs });
        return totpCode(secret, step * stepMs);
      }
      await sleep(250);
    }
  };
};
