/** Applies the fields that a file has to a stored row, and leaves all others as they are. */

import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { memberOf, membersOf } from '@perennial/domain/input/salvage';

/** Values by dotted field name. Undefined clears a field. */
export type Patch = [field: string, value: unknown][];

type Fields = Record<string, unknown>;

const patched = (old: unknown, patch: Patch): Fields =>
  Object.fromEntries([...new Map([...membersOf(old), ...patch])].filter(([, value]) => value !== undefined));

const isEmpty = (fields: Fields): boolean => Object.keys(fields).length === 0;

/**
 * A row describes one contact of a list: the one with its name or email, or the only one if the row names nobody. A
 * new name is added, unless the row gives every field of the list's only contact.
 */
const mergeContact = (old: unknown, patch: Patch): unknown[] | undefined => {
  const contacts: unknown[] = Array.isArray(old) ? old : [];
  const given = new Map(patch);
  const indexBy = (key: string): number =>
    contacts.findIndex((one) => given.get(key) !== undefined && memberOf(one, key) === given.get(key));
  let at = [indexBy('name'), indexBy('email')].find((i) => i !== -1);
  if (at === undefined) {
    const meansOnlyOne = !given.has('name') || (given.has('email') && given.has('phone'));
    at = meansOnlyOne && contacts.length === 1 ? 0 : contacts.length;
  }
  // A successor does not inherit a subscription. The store keeps that of an unchanged address.
  const isReplaced = given.has('name') && indexBy('name') === -1;
  const contact = patched(contacts[at], isReplaced ? [['subscribed', undefined], ...patch] : patch);
  const merged = contacts.toSpliced(at, 1, ...(isEmpty(contact) ? [] : [contact]));
  return merged.length === 0 && old === undefined ? undefined : merged;
};

const mergeObject = (old: unknown, patch: Patch): Fields | undefined => {
  // The members of one variant of a union mean nothing to another.
  const isOtherKind = patch.some(([key, value]) => key === 'kind' && value !== memberOf(old, 'kind'));
  const merged = patched(isOtherKind ? undefined : old, patch);
  // Quiet hours whose times were cleared still hold their default levels.
  const isCleared =
    patch.every(([, value]) => value === undefined) && Object.keys(merged).join() === 'levels';
  return isEmpty(merged) || isCleared ? undefined : merged;
};

export const mergeRow = (register: RegisterName, stored: unknown, patch: Patch): Fields => {
  const row = patched(
    stored,
    patch.filter(([field]) => !field.includes('.')),
  );
  const nested = Map.groupBy(
    patch.filter(([field]) => field.includes('.')),
    ([field]) => field.slice(0, field.indexOf('.')),
  );
  return patched(
    row,
    [...nested].map(([field, members]) => {
      const merge = field === 'contacts' && register !== 'people' ? mergeContact : mergeObject;
      const old = memberOf(row, field);
      return [
        field,
        merge(
          old,
          members.map(([name, value]) => [name.slice(field.length + 1), value]),
        ),
      ];
    }),
  );
};

/** A row of a YAML or JSON file. `null` clears a field. Contacts given as one object are merged by member; other fields are replaced whole. */
export const patchOf = (row: unknown): Patch =>
  membersOf(row).flatMap(([field, value]): Patch => {
    const members = field === 'contacts' ? membersOf(value) : [];
    return members.length === 0
      ? [[field, value ?? undefined]]
      : members.map(([member, inner]) => [`${field}.${member}`, inner ?? undefined]);
  });
