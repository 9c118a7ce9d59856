import { textSettingsOf } from '../plan/encoding-of.ts';
import type { TextSettings } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';

/** What introspection suggests for the selected tables. What the author has given takes precedence. */
export const draftTextSettings = (
  { suggested = {}, tables }: SchemaInfo & { suggested?: TextSettings },
  given: TextSettings = {},
): TextSettings => {
  const { columnEncodings = {}, parentSpelling = [], ...common } = suggested;
  const selected = new Set(
    tables.flatMap(({ name, columns }) => columns.map((column) => `${name}.${column.name}`)),
  );
  const encoded = Object.entries(columnEncodings).filter(([name]) => selected.has(name));
  const respelled = parentSpelling.filter((name) => selected.has(name));
  return {
    ...common,
    ...(encoded.length > 0 && { columnEncodings: Object.fromEntries(encoded) }),
    ...(respelled.length > 0 && { parentSpelling: respelled }),
    ...textSettingsOf(given),
  };
};

/** Adds the encodings that introspection found, so that drafting the target does not scan the rows again. */
export const withSuggestedEncodings = <Given extends TextSettings>(
  source: Given,
  { suggested = {} }: SchemaInfo & { suggested?: TextSettings },
): Given => {
  const { encoding, strictEncoding, columnEncodings = {} } = suggested;
  return encoding ? { encoding, strictEncoding, columnEncodings, ...source } : source;
};

export const textSettingComments: Record<keyof TextSettings, string> = {
  encoding: 'of text whose real encoding the source does not know',
  columnEncodings: 'columns that hold another encoding; with a list, it is detected for each value',
  strictEncoding: 'quarantines values that look like another encoding',
  parentSpelling:
    "MySQL's foreign keys can ignore case, accents and trailing spaces: these columns take the parent row's spelling",
};
