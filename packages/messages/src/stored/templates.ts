/** Turns the catalogues' English into patterns that recover the code and parameters of a stored sentence. */
import { consoleVariants } from '../en/console-variants.ts';
import { localize, type Surface } from '../localize.ts';
import { catalogue } from '../message.ts';
import type { Locale } from '../translate.ts';
import { legacyVariants } from './legacy/console-variants.ts';
import { legacy } from './legacy/index.ts';

export type Template = {
  pattern: RegExp;
  /** The longest literal part, which rules out most templates without running their pattern. */
  anchor: string;
  length: number;
  render: (values: string[], locale: Locale, surface: Surface) => string;
};

/** Whether a pattern must match a whole text, or finds each occurrence in one. */
type Extent = 'whole' | 'within';

const escaped = (text: string): string => text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');

const template = (
  parts: string[],
  extent: Extent,
  valuePattern: (i: number) => string,
  render: Template['render'],
): Template => {
  const source = parts.map((part, i) => (i > 0 ? valuePattern(i - 1) : '') + escaped(part)).join('');
  return {
    pattern: extent === 'whole' ? new RegExp(`^${source}$`) : new RegExp(source, 'g'),
    anchor: parts.reduce((longest, part) => (part.length > longest.length ? part : longest)),
    length: parts.join('').length,
    render,
  };
};

/** Only these parameters hold sentences. Any other holds a name or a value, and must not swallow the next sentence. */
const freeText =
  /^(why|detail|cause|evidence|reason|remedy|hint|alternative|allowed|steps|guard|limit|first|row)$/;

/** A template that begins with a name must not take the start of another sentence for it. */
const notProse = '(?![A-Z][a-z]+ [a-z]+ |there )';

const ofCatalogue = ([messageCode, text]: [string, string], extent: Extent): Template[] => {
  const split = text.replace(' {hint}', '{hint}').split(/\{(\w+)\}/);
  const parts = split
    .filter((_, i) => i % 2 === 0)
    .map((part) => part.replaceAll(/'([{}]+)'/g, '$1').replaceAll("''", "'"));
  const names = split.filter((_, i) => i % 2 === 1);
  if (/, (plural|select),/.test(text) || !/[a-z]{2}/.test(parts.join(''))) return [];
  // A phrase such as "{rows} rows of {table}" would match too much if its values could hold spaces.
  const isSentence = /[.?:]/.test(parts.join(''));
  const name = isSentence ? '((?:(?![.?] ).)*?)' : '([^\\s,]+)';
  const valuePattern = (i: number): string => {
    if (freeText.test(names[i] ?? '')) return '(.*?)';
    if (parts[i] !== '') return name;
    return extent === 'whole' ? notProse + name : '(?<!\\S)(\\S+)';
  };
  return [
    template(parts, extent, valuePattern, (values, locale, surface) => {
      const messageParams = Object.fromEntries(names.map((name, i) => [name, values[i] ?? '']));
      return localize({ message: text, messageCode, messageParams }, locale, surface);
    }),
  ];
};

const ofLegacy = ([english, chinese]: readonly [string, string], extent: Extent): Template => {
  const parts = english.split('{}');
  const variant = legacyVariants.find(([stored]) => stored === english);
  const valuePattern = (i: number): string => {
    if (parts[i]?.endsWith('"')) return '([^"]*)';
    if (parts[i] === '') return `${notProse}((?:(?!: |; ).)+?)`;
    return parts[i + 1] === '' ? '((?:(?!: |; |\\.$).)+?)' : '(.+?)';
  };
  return template(parts, extent, valuePattern, (values, locale, surface) => {
    if (variant && surface === 'console') return variant[locale === 'en' ? 1 : 2];
    let next = 0;
    return (locale === 'en' ? english : chinese).replaceAll(
      /\{(\d*)\}/g,
      (_, at: string) => values[at ? Number(at) - 1 : next++] ?? '',
    );
  });
};

/** The most specific template comes first. */
const compile = (messages: [string, string][], older: typeof legacy, extent: Extent): Template[] => [
  ...messages.flatMap((one) => ofCatalogue(one, extent)).sort((a, b) => b.length - a.length),
  ...older.map((one) => ofLegacy(one, extent)),
];

let all: Template[] | undefined;
let withVariant: Template[] | undefined;

/** Each matches a whole text. */
export const allTemplates = (): Template[] => {
  all ??= compile(Object.entries<string>(catalogue), legacy, 'whole');
  return all;
};

/** Of the messages that have a console variant. Each matches anywhere in a text. */
export const variantTemplates = (): Template[] => {
  withVariant ??= compile(
    Object.entries<string>(catalogue).filter(([code]) => Object.hasOwn(consoleVariants, code)),
    legacy.filter(([english]) => legacyVariants.some(([stored]) => stored === english)),
    'within',
  );
  return withVariant;
};
