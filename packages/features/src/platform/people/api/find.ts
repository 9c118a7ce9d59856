import type { Person } from '@perennial/domain/customers/register/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { LinkMail, Login } from '@perennial/store/platform/identity/port';
import type { Store } from '../../../store.ts';

/** What a letter to the person needs. */
export const mailTo = ({ name, locale, timeZone }: Person, page: string): LinkMail => ({
  name,
  locale,
  timeZone,
  page,
});

/** Of the register. @throws DomainError `notFound` */
export const findPerson = async (
  store: Pick<Store, 'registers'>,
  scope: Scope,
  id: string,
): Promise<Person> => {
  const found = await store.registers.get(scope, 'people', id);
  if (!found) throw notFound(msg('person.notFound', { person: id }));
  return found;
};

/** The account named, or the only one. @throws DomainError `notFound`, or `identity.conflict` where one must be named. */
export const findLogin = async (
  store: Pick<Store, 'identity'>,
  { tenant }: Scope,
  person: string,
  account: string | undefined,
): Promise<Login> => {
  const all = await store.identity.logins.ofPerson(tenant, person);
  const named = account === undefined ? all : all.filter((login) => login.account === account);
  const [login] = named;
  if (!login) throw notFound(msg('person.noSuchAccount', { person }));
  if (named.length > 1)
    throw new DomainError(
      'identity.conflict',
      msg('person.severalAccounts', { person, accounts: named.map((one) => one.account) }),
    );
  return login;
};
