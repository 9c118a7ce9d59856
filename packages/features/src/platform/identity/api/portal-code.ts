/**
 * The mailed code with which a clerk enters the portal. The browser holds the encrypted challenge, and the store only
 * counts, alike for listed and unknown addresses.
 */

import { createHmac } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import { maxFailures, sentCode } from '@perennial/domain/platform/people/sign-in';
import { vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { readerLocale } from '@perennial/messages/translate';
import type { Clerk } from '@perennial/store/platform/identity/port';
import { notify } from '@perennial/store/platform/notification/notify';
import { z } from 'zod';
import type { UseCaseDeps } from '../../../deps.ts';
import { countSending, takeSlot } from '../../personal-link/code-limits.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

export const challengeSchema = z.object({ email: z.string(), seed: z.string() });
type Challenge = z.output<typeof challengeSchema>;

/** @throws DomainError `limit.rate` */
export const countRequest = async (deps: Deps, email: string): Promise<void> => {
  const retryAfterS = Math.ceil((await countSending(deps, email)) / 1_000);
  if (retryAfterS === 0) return;
  const message = msg('account.codeTooSoon', { minutes: Math.ceil(retryAfterS / 60) });
  throw new DomainError('limit.rate', message, {
    retryAfterS,
    errors: [{ path: '', code: 'tooManyCodes', ...message }],
  });
};

/** Each vendor has its own, so that a mail which bounces to one opens nothing at another. */
const codeOf = ({ seed }: Challenge, tenant: string): string =>
  String(createHmac('sha256', seed).update(tenant).digest().readUIntBE(0, 6) % 1_000_000).padStart(6, '0');

export const customerOf = ({ store }: Deps, { tenant, customer }: Clerk) =>
  store.registers.get(vendorOf({ tenant, requestId: 'sign-in' }), 'customers', customer);

export const mailCodes = async (deps: Deps, challenge: Challenge): Promise<void> => {
  const { store, now } = deps;
  const { clerks, vendors } = store.identity;
  for (const tenant of await clerks.tenants()) {
    const [clerk] = await clerks.find(tenant, challenge.email);
    if (!clerk) continue;
    const { id, name, email, customer } = clerk;
    const locale = readerLocale(await customerOf(deps, clerk));
    await store.deliveries.queue(
      notify({
        id: `portal-code/${tenant}/${now()}`,
        tenant,
        customer,
        event: 'signInCode',
        about: 'portal',
        now: now(),
        to: [{ id, locale, contacts: { email } }],
        letter: {
          kind: 'signInCode',
          name,
          code: codeOf(challenge, tenant),
          minutes: sentCode.validMs / 60_000,
          portalOf: await vendors.contact(tenant),
        },
      }),
    );
  }
};

/** Counts a try, and returns as whom the code may sign in. A wrong code reads no register. */
export const tryCode = async (deps: Deps, challenge: Challenge, code: string): Promise<Clerk[]> => {
  const { clerks } = deps.store.identity;
  if (!(await takeSlot(deps, `try ${challenge.seed}`, maxFailures, deps.now() + sentCode.validMs))) return [];
  const tenant = (await clerks.tenants()).find((one) => codeOf(challenge, one) === code);
  return tenant === undefined ? [] : clerks.find(tenant, challenge.email);
};

/** True once. */
export const spendCode = (deps: Deps, { seed }: Challenge): Promise<boolean> =>
  takeSlot(deps, `spent ${seed}`, 1, deps.now() + sentCode.validMs);
