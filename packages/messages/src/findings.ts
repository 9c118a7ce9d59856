/** Translates the findings in a response. Text that users typed, and their data, stay as they are. */
import type { Surface } from './localize.ts';
import { type Text, textsOf } from './plain.ts';
import { findingIn } from './stored/finding.ts';
import { storedIn, withConsoleVariants } from './stored/read.ts';
import type { Locale } from './translate.ts';

type Fields = Record<string, unknown>;
type Reader = { locale: Locale; surface: Surface };

/** Fields whose content users define. */
const userData = new Set(['plan', 'row', 'values', 'data', 'text', 'zh']);

/** Elsewhere `reason`, `message` and `what` hold what a user typed. */
const storedFields: Readonly<Record<string, readonly string[]>> = {
  blockers: ['reason'],
  blocker: ['reason'],
  heldUp: ['reason', 'what'],
  health: ['error'],
  attempts: ['error'],
  tables: ['reason'],
  waves: ['stopReason'],
  rejections: ['message'],
  reasons: ['message'],
  results: ['summary'],
  checks: ['summary', 'unknown'],
  findings: ['message', 'remedy', 'detail'],
};

/** These hold a finding or what a user typed, and nothing says which. Only a known remedy in them is reworded. */
const mixedFields = new Set(['reason']);

/** Lists of stored sentences. */
const storedLists = new Set(['discards', 'caveats', 'sentences']);

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const isLines = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((line) => typeof line === 'string');

const textIn = (
  { locale, surface }: Reader,
  owner: Fields,
  field: string,
  message: string,
  parent: string,
): string => {
  const { zh, [`${field}Code`]: messageCode, [`${field}Params`]: messageParams } = owner;
  if (typeof messageCode === 'string')
    return findingIn(locale, { message, messageCode, messageParams } as Text, surface);
  // Earlier releases stored an upgrade's warnings in both languages, in the CLI's wording.
  const stored = isFields(zh) ? zh[field] : undefined;
  if (typeof stored === 'string') {
    const hasVariant = surface === 'console' && withConsoleVariants(message) !== message;
    return locale === 'en' || hasVariant ? storedIn(locale, message, surface) : stored;
  }
  // A person types the reason of a site's rollback only if the cause is `person`.
  const isAutomatic =
    field === 'reason' &&
    (parent === 'attempts'
      ? 'downtimeMs' in owner
      : (parent === 'rollback' || parent === 'heldRollback') && 'cause' in owner) &&
    owner.cause !== 'person';
  if (
    isAutomatic ||
    field === 'evidence' ||
    (Object.hasOwn(storedFields, parent) && storedFields[parent]?.includes(field))
  )
    return storedIn(locale, message, surface);
  return surface === 'console' && mixedFields.has(field) ? withConsoleVariants(message) : message;
};

const translate = (value: unknown, reader: Reader, parent: string): unknown => {
  if (Array.isArray(value)) return value.map((item) => translate(item, reader, parent));
  if (!isFields(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, inner]) => {
      if (userData.has(field) || field.endsWith('Params')) return [field, inner];
      if (storedLists.has(field) && isLines(inner)) {
        const texts = textsOf(inner, value.messages as Text[] | undefined);
        return [field, texts.map((text) => findingIn(reader.locale, text, reader.surface))];
      }
      return [
        field,
        typeof inner === 'string'
          ? textIn(reader, value, field, inner, parent)
          : translate(inner, reader, field),
      ];
    }),
  );
};

/** Returns a copy of `value` with its findings, blockers and warnings in the given language. */
export const localizeFindings = <T>(value: T, locale: Locale, surface: Surface = 'api'): T =>
  locale === 'en' && surface === 'api' ? value : (translate(value, { locale, surface }, '') as T);
