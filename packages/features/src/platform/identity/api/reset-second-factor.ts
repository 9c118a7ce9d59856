import type { Person } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Login } from '@perennial/store/platform/identity/port';
import type { Store } from '../../../store.ts';
import type { Accounts } from './accounts.ts';

/** Removes an account's TOTP secret and passkeys. It cannot sign until a security administrator confirms the person. */
export const resetSecondFactor = async (
  { store, accounts }: { store: Pick<Store, 'identity'>; accounts: Accounts },
  scope: Scope,
  { login, person, reason }: { login: Pick<Login, 'account' | 'email'>; person: Person; reason: string },
): Promise<void> => {
  const { logins, passkeys } = store.identity;
  // Signing is suspended first: a crash after this leaves too few rights, never too many.
  await logins.suspendSigning(scope, login.account, reason);
  const { name, locale, timeZone } = person;
  const how = { reason, mail: { email: login.email, name, locale, timeZone }, needsAnother: false };
  for (const { id, account } of await passkeys.ofPerson(scope.tenant, person.id))
    if (account === login.account) await passkeys.remove(scope, account, id, how);
  await accounts.forgetTotp(login.account);
  await logins.changed(scope, login.account, 'totpForgotten', reason);
};
