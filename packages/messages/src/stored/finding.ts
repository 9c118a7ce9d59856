/** Shows a stored finding by its code, or by parsing its English if it has no code that can be trusted. */
import { localize, type Surface } from '../localize.ts';
import { matchesCode } from '../message.ts';
import type { Param, Text } from '../plain.ts';
import type { Locale } from '../translate.ts';
import { storedIn, withConsoleVariants } from './read.ts';

/** A string in one of these parameters is another sentence that came without its code, such as an error's message. */
const sentenceParams = /^(why|detail|cause|evidence|reason|summary)$/;

/** Parses the nested sentences that have no code. Names and values stay as they are, whatever they look like. */
export const withParsedParts = (text: Text, parse: (english: string) => string): Text => {
  if (text.messageCode === undefined) return { message: parse(text.message) };
  const part = (one: string | number | Text) => (typeof one === 'object' ? withParsedParts(one, parse) : one);
  const parsed = (name: string, param: Param): Param => {
    if (typeof param === 'string' && sentenceParams.test(name)) return parse(param);
    return typeof param !== 'object' || 'message' in param ? part(param) : param.map(part);
  };
  const params = Object.entries(text.messageParams ?? {}).map(([name, param]) => [name, parsed(name, param)]);
  return { ...text, messageParams: Object.fromEntries(params) };
};

/** Signatures cover the English, so a code that renders to anything else is ignored. */
export const findingIn = (locale: Locale, text: Text, surface: Surface = 'api'): string => {
  const parse = (english: string): string => storedIn(locale, english, surface);
  if (!matchesCode(text)) return parse(text.message);
  const shown = localize(withParsedParts(text, parse), locale, surface);
  return surface === 'console' ? withConsoleVariants(shown) : shown;
};
