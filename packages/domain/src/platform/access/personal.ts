import { msg } from '@perennial/messages/message';
import { DomainError } from '../../errors.ts';
import type { KeyRef, Scope } from '../../scope/rules.ts';

/**
 * Guards an act that only the person may do, such as a consent. The vendor issues API keys, so a key does not prove that
 * its person acted. Returns the key for the record to name, or undefined for the person's own sign-in.
 * @throws DomainError `auth.forbidden` for a key that the customer's owner has not authorised.
 */
export const personalKeyOf = ({ key, customer }: Pick<Scope, 'key' | 'customer'>): KeyRef | undefined => {
  if (!key) return undefined;
  if (key.authorised) return { id: key.id, name: key.name };
  throw new DomainError(
    'auth.forbidden',
    customer === undefined ? msg('key.signInRequired') : msg('key.notAuthorised', { id: key.id }),
  );
};
