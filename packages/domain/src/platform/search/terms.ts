/** Splits text into index terms. Changing it needs a new `layout` in the store's `search/row.ts`. */

const han = '\\p{Script=Han}\\p{Script=Hiragana}\\p{Script=Katakana}\\p{Script=Hangul}';
const letter = `[^\\P{L}${han}]`;
const alphanumeric = `(?:${letter}|\\p{Nd})`;
/** Characters that join the parts of a code, as in `ORA-01555` and `(01)0690(17)2612`. */
export const joiner = '[-‐‑–_./:()#+]';
const joiners = new RegExp(`${joiner}+`, 'u');
const tokens = new RegExp(
  `([${han}]+)|${alphanumeric}{1,200}(?:${joiner}{1,2}${alphanumeric}{1,200}){0,30}`,
  'gu',
);
/** Boundaries inside one part: between letters and digits, and in camelCase. */
const boundaries = /(?<=\p{L})(?=\p{Nd})|(?<=\p{Nd})(?=\p{L})|(?<=\p{Ll})(?=\p{Lu})/u;

/** Most words have no such boundary, and give one term. */
const plainWord = /^[A-Z]*[a-z]*$/;

/** A run of Han characters, or the parts of a word or code in their original case. */
export type Token = { han: string[] } | { parts: string[] };

/** NFKC turns full-width letters and digits into ASCII. Invisible characters come with text pasted from web pages. */
export const normalize = (text: string): string =>
  text.normalize('NFKC').replace(/[\u00ad\u200b\u2060\ufeff]/g, '');

export const tokensOf = (text: string): Token[] =>
  Array.from(normalize(text).matchAll(tokens), ([all, run]) =>
    run === undefined ? { parts: all.split(joiners) } : { han: [...run] },
  );

/** Removes English plural and verb endings. The result is always a prefix of the word, so that it can be highlighted. */
export const stem = (word: string): string => {
  if (word.length < 4 || !/^[a-z]+$/.test(word)) return word;
  const singular = word.replace(/(?<=x|ch|sh|ss|..us)es$|(?<![su])s$/, '');
  return singular.replace(/(?<=.{4})(?:ing|ied|ed|ie|e|y)$/, '');
};

/** A token with a digit is a code, which can also be found by any three or more consecutive characters. */
export const isCode = (compact: string): boolean => /\p{Nd}/u.test(compact);

export const gramsOf = (compact: string, size: number): string[] =>
  Array.from({ length: Math.max(0, compact.length - size + 1) }, (_, i) => `#${compact.slice(i, i + size)}`);

/** The term by which a document is found under its own number, ahead of documents that mention the number. */
export const numberTerm = (no: string): string =>
  `=${normalize(no)
    .toLowerCase()
    .replace(/[^\p{L}\p{Nd}]/gu, '')}`;

/** Calls `add` for every occurrence of a term, and returns the length of the text for BM25. */
export const forEachTerm = (text: string, add: (term: string) => void): number => {
  let length = 0;
  for (const token of tokensOf(text)) {
    if ('han' in token) {
      token.han.forEach((character, i) => {
        add(character);
        if (i > 0) add(token.han[i - 1] + character);
      });
      length += token.han.length;
      continue;
    }
    const { parts } = token;
    const compact = parts.join('').toLowerCase();
    length += parts.length;
    if (parts.length === 1 && plainWord.test(parts[0] ?? '')) {
      add(stem(compact));
      continue;
    }
    const pieces = parts.flatMap((part) => part.split(boundaries));
    for (const word of new Set([compact, ...parts, ...pieces].map((one) => stem(one.toLowerCase()))))
      add(word);
    if (isCode(compact)) for (const gram of [...gramsOf(compact, 3), ...gramsOf(compact, 4)]) add(gram);
  }
  return length;
};
