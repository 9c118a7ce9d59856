/** Translates the findings in a response. Text that users typed, and their data, stay as they are. */
import { localize } from './localize.ts';
import type { Text } from './plain.ts';
import { storedIn } from './stored/read.ts';
import type { Locale } from './translate.ts';

type Fields = Record<string, unknown>;

/** Fields whose content users define. */
const userData = new Set(['plan', 'row', 'values', 'data', 'messageParams', 'remedyParams', 'text', 'zh']);

/** Elsewhere `reason`, `message` and `what` hold what a user typed. */
const storedFields: Readonly<Record<string, readonly string[]>> = {
  blockers: ['reason'],
  blocker: ['reason'],
  heldUp: ['reason', 'what'],
  health: ['error'],
  attempts: ['error'],
  tables: ['reason'],
  rejections: ['message'],
  reasons: ['message'],
  results: ['summary'],
  checks: ['summary'],
  findings: ['message', 'remedy'],
  /** The top level of a migration's proof. */
  '': ['why'],
};

/** Lists of stored sentences. */
const storedLists = new Set(['discards', 'caveats']);

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const textIn = (locale: Locale, owner: Fields, field: string, message: string, parent: string): string => {
  const { zh, [`${field}Code`]: messageCode, [`${field}Params`]: messageParams } = owner;
  if (typeof messageCode === 'string')
    return localize({ message, messageCode, messageParams } as Text, locale);
  // Earlier releases stored an upgrade's warnings in both languages.
  const stored = isFields(zh) ? zh[field] : undefined;
  if (typeof stored === 'string') return stored;
  // A person types the reason of a site's rollback only if the cause is `person`.
  const isAutomatic =
    (parent === 'rollback' || parent === 'heldRollback') &&
    field === 'reason' &&
    'cause' in owner &&
    owner.cause !== 'person';
  return isAutomatic ||
    field === 'evidence' ||
    (Object.hasOwn(storedFields, parent) && storedFields[parent]?.includes(field))
    ? storedIn(locale, message)
    : message;
};

const translate = (value: unknown, locale: Locale, parent: string): unknown => {
  if (Array.isArray(value)) return value.map((item) => translate(item, locale, parent));
  if (typeof value === 'string' && storedLists.has(parent)) return storedIn(locale, value);
  if (!isFields(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, inner]) => {
      if (userData.has(field)) return [field, inner];
      return [
        field,
        typeof inner === 'string'
          ? textIn(locale, value, field, inner, parent)
          : translate(inner, locale, field),
      ];
    }),
  );
};

/** Returns a copy of `value` with its findings, blockers and warnings in the given language. */
export const localizeFindings = <T>(value: T, locale: Locale): T =>
  locale === 'en' ? value : (translate(value, locale, '') as T);
