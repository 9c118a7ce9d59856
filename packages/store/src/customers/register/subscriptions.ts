import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { isObject } from '@perennial/domain/input/is-object';
import { itemsOf, memberOf } from '@perennial/domain/input/salvage';

const withChoice = (entry: unknown, subscribed: unknown): unknown =>
  isObject(entry) && entry.subscribed === undefined && subscribed !== undefined
    ? { ...entry, subscribed }
    : entry;

const contactKey = (contact: unknown): string =>
  String(memberOf(contact, 'email') ?? memberOf(contact, 'name')).toLowerCase();

/** People choose for themselves, so a row that says nothing of a subscription keeps the stored one. */
export const keepSubscriptions = (register: RegisterName, row: unknown, old: unknown): unknown => {
  if (register === 'people')
    return memberOf(row, 'customer') === memberOf(old, 'customer')
      ? withChoice(row, memberOf(old, 'subscribed'))
      : row;
  if (!isObject(row) || !Array.isArray(row.contacts)) return row;
  const choices = new Map(
    itemsOf(memberOf(old, 'contacts')).map((one) => [contactKey(one), memberOf(one, 'subscribed')]),
  );
  return { ...row, contacts: row.contacts.map((one) => withChoice(one, choices.get(contactKey(one)))) };
};
