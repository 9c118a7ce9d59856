/** Takes a person out of stored values of any shape; keys stay, and so does what is no plain JSON. */
import type { Terms } from './terms.ts';

export const contactFields: readonly string[] = ['email', 'phone', 'wecom'];

/** Ids and enum values. They are never free text, even if a name or a handle happens to match one. */
export const structuralKeys: ReadonlySet<string> = new Set([
  '_id',
  'id',
  'no',
  'tenant',
  'customer',
  'site',
  'module',
  'contract',
  'person',
  'assignee',
  'openedBy',
  'workflowId',
  'requestId',
  'kind',
  'type',
  'state',
  'role',
  'hash',
  'sha256',
]);

export type Fields = { readonly [name: string]: unknown };

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' &&
  value !== null &&
  (Object.getPrototypeOf(value) === Object.prototype || Object.getPrototypeOf(value) === null);

/** A person's name and how to reach them, as registers, contracts and tickets hold it. */
export const isOnesContact = (value: Fields, terms: Terms): boolean =>
  contactFields.some((name) => Object.hasOwn(value, name)) &&
  ['name', ...contactFields].some((name) => {
    const text = value[name];
    return typeof text === 'string' && terms.isOne(text);
  });

/** Returns the replacement of a value, or undefined to remove it. `key` is the member that holds it or its list. */
type Edit = (value: unknown, key: string, parent: Fields) => unknown;

/** Applies `edit` from the outside in. Returns the same object if nothing changes, so that nothing has to be written. */
export const rewrite = (given: unknown, edit: Edit, key = '', parent: Fields = {}): unknown => {
  const value = edit(given, key, parent);
  if (Array.isArray(value)) {
    const items = value.map((item) => rewrite(item, edit, key, parent));
    return items.every((item, i) => Object.is(item, value[i]))
      ? value
      : items.filter((item) => item !== undefined);
  }
  if (!isFields(value)) return value;
  const entries = Object.entries(value).map(
    ([name, old]) => [name, rewrite(old, edit, name, value)] as const,
  );
  const changed = entries.filter(([name, one]) => !Object.is(one, value[name]));
  if (changed.length === 0) return value;
  // A finding's parameters repeat what was erased from its text.
  const stale = changed.flatMap(([name]) =>
    isFields(value[`${name}Params`]) ? [`${name}Code`, `${name}Params`] : [],
  );
  return Object.fromEntries(entries.filter(([name, one]) => one !== undefined && !stale.includes(name)));
};

/** The contact under the pseudonym, without its addresses. */
export const anonymous = (contact: Fields, pseudonym: string): Fields =>
  Object.fromEntries(
    Object.entries(contact)
      .filter(([name, value]) => !contactFields.includes(name) || typeof value !== 'string')
      .map(([name, value]) => [name, name === 'name' ? pseudonym : value]),
  );

/** Replaces every match. Use it only on the person's own records, or where a reviewer has agreed. */
export const scrub = (stored: unknown, terms: Terms, pseudonym: string): unknown =>
  rewrite(stored, (value, key) => {
    if (typeof value === 'string') return structuralKeys.has(key) ? value : terms.replaceIn(value, pseudonym);
    return isFields(value) && isOnesContact(value, terms) ? anonymous(value, pseudonym) : value;
  });

/** Whether any text of the value holds the person. */
export const holds = (value: unknown, terms: Terms): boolean => {
  if (typeof value === 'string') return terms.isIn(value);
  if (Array.isArray(value)) return value.some((item) => holds(item, terms));
  return isFields(value) && Object.values(value).some((one) => holds(one, terms));
};
