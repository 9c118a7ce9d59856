import { DomainError } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { msg } from '@perennial/messages/message';
import type { Login } from '@perennial/store/platform/identity/port';
import { z } from 'zod';
import { refuseLocked } from '../refuse-locked.ts';
import type { AuthDeps } from './auth-routes.ts';

export const codeBody = z.strictObject({ code: z.string().regex(/^\d{6}$/, rule('approval.codeFormat')) });

/** One attempt of a person at a time, on the login as it then is. @throws DomainError `auth.locked` */
export const attempt = async <T>(
  { store, now, identity }: AuthDeps,
  account: string,
  work: (login: Login) => Promise<T>,
): Promise<T> => {
  const { logins } = store.identity;
  const known = await logins.get(account);
  if (!known) throw new DomainError('auth.invalid', msg('account.noLogin'));
  return identity.serially(`${known.tenant}/${known.person}`, async () => {
    const login = (await logins.get(account)) ?? known;
    refuseLocked(login, now());
    return work(login);
  });
};
