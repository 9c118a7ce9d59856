/** Splits SQL into names, literals and symbols, without its comments. */
import type { DatabaseEngine } from '../site-data/rules.ts';

/** `text` is in lower case, with its quotes. `path` has the parts of a name, and is empty for anything else. */
export type Token = { text: string; path: string[]; start: number; end: number };

const word = String.raw`[\p{L}_][\p{L}\p{N}_$]*`;
const syntax = {
  mysql: {
    comment: String.raw`(?:--(?=\s)|#)[^\n]*|/\*.*?\*/`,
    literal: String.raw`'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|@+${word}`,
    part: `(?:${word}|\`[^\`]+\`)`,
  },
  postgresql: {
    comment: String.raw`--[^\n]*|/\*(?:/\*(?:(?!\*/).)*\*/|(?!/\*).)*?\*/`,
    literal: String.raw`[eE]'(?:[^'\\]|\\.|'')*'|'[^']*'|(?<tag>\$\w*\$).*?\k<tag>`,
    part: `(?:${word}|"[^"]+")`,
  },
};

/** MySQL's names are compared without case. */
export const folded = (engine: DatabaseEngine, name: string): string =>
  engine === 'mysql' ? name.toLowerCase() : name;

export const tokensOf = (engine: DatabaseEngine, sql: string): Token[] => {
  const { comment, literal, part } = syntax[engine];
  const token = new RegExp(
    String.raw`(?<comment>${comment})|${literal}|(?<name>${part}(?:\.${part})*)|\d\w*|\S`,
    'gsu',
  );
  const parts = new RegExp(part, 'gu');
  return [...sql.matchAll(token)].flatMap(({ 0: text, index, groups }) => {
    const path = (groups?.name?.match(parts) ?? []).map((one) =>
      /^["`]/.test(one) ? folded(engine, one.slice(1, -1)) : one.toLowerCase(),
    );
    return groups?.comment ? [] : { text: text.toLowerCase(), path, start: index, end: index + text.length };
  });
};

/** `words` are separated by spaces. */
export const isOneOf = (token: Token | undefined, words: string): boolean =>
  token !== undefined && ` ${words} `.includes(` ${token.text} `);
