/** Shows a stored finding by its code, or by parsing its English if it has no code that can be trusted. */
import { localize, type Surface } from '../localize.ts';
import { matchesCode } from '../message.ts';
import type { Param, Text } from '../plain.ts';
import type { Locale } from '../translate.ts';
import { storedIn, withConsoleVariants } from './read.ts';

/** Replaces each nested text that has no code, such as another activity's error, by what the parser makes of it. */
const withParsedParts = (text: Text, parse: (english: string) => string): Text => {
  if (text.messageCode === undefined) return { message: parse(text.message) };
  const part = (one: string | number | Text) => (typeof one === 'object' ? withParsedParts(one, parse) : one);
  const parts = (param: Param): Param =>
    typeof param !== 'object' || 'message' in param ? part(param) : param.map(part);
  const params = Object.entries(text.messageParams ?? {}).map(([name, param]) => [name, parts(param)]);
  return { ...text, messageParams: Object.fromEntries(params) };
};

/** Signatures cover the English, so a code that renders to anything else is ignored. */
export const findingIn = (locale: Locale, text: Text, surface: Surface = 'api'): string => {
  const parse = (english: string): string => storedIn(locale, english, surface);
  if (!matchesCode(text)) return parse(text.message);
  const shown = localize(withParsedParts(text, parse), locale, surface);
  return surface === 'console' ? withConsoleVariants(shown) : shown;
};
