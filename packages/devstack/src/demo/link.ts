/** The link that opens the demo without a password. Intake reads it from `ready.json`. */
import { createHash } from 'node:crypto';
import type { StackDetails } from '../given.ts';
import type { Addresses, Demo } from '../ready.ts';

/** The secret derives from the demo's random passwords, so it lasts as long as they do. A stack with a public URL has no link. */
export const demoLinkOf = (addresses: Addresses & StackDetails, { people }: Demo): string | undefined => {
  const urls = { ...addresses, ...addresses.public };
  const isLocal = [urls.console, urls.intake].every((url) =>
    ['localhost', '127.0.0.1', '[::1]'].includes(new URL(url).hostname),
  );
  if (!people || !isLocal) return undefined;
  const passwords = Object.values(people).map(({ password }) => password);
  const secret = createHash('sha256').update(passwords.sort().join()).digest('hex').slice(0, 32);
  return `${urls.console}/sign-in/demo#${secret}`;
};
