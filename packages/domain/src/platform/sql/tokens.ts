/** Splits SQL into names, literals and symbols, without its comments. */
import type { DatabaseEngine } from '../../delivery/site-data/rules.ts';
import { isBlank, isName, type Lexeme, lexSql, unquotedName } from './lexer.ts';

/** `text` is in lower case, with its quotes. `path` has the parts of a name, and is empty for anything else. */
export type Token = { text: string; path: string[]; start: number; end: number };

/** MySQL's names are compared without case. */
export const folded = (engine: DatabaseEngine, name: string): string =>
  engine === 'mysql' ? name.toLowerCase() : name;

const partOf = (engine: DatabaseEngine, { kind, text }: Lexeme): string =>
  kind === 'word' ? text.toLowerCase() : folded(engine, unquotedName(text));

/** How many lexemes the token at `at` has: those of a qualified name, or of MySQL's `@variable`. */
const lengthAt = (engine: DatabaseEngine, lexemes: readonly Lexeme[], at: number): number => {
  let end = at;
  if (isName(lexemes[at])) {
    while (lexemes[end + 1]?.text === '.' && isName(lexemes[end + 2])) end += 2;
  } else if (engine === 'mysql') {
    while (lexemes[end]?.text === '@') end += 1;
    if (lexemes[end]?.kind !== 'word') return 1;
  }
  return end - at + 1;
};

export const tokensOf = (engine: DatabaseEngine, sql: string): Token[] => {
  const lexemes = lexSql(engine, sql);
  const tokens: Token[] = [];
  for (const [at, first] of lexemes.entries()) {
    if (isBlank(first) || first.start < (tokens.at(-1)?.end ?? 0)) continue;
    const own = lexemes.slice(at, at + lengthAt(engine, lexemes, at));
    const text = own.map((one) => one.text).join('');
    const path = isName(first) ? own.filter(isName).map((one) => partOf(engine, one)) : [];
    tokens.push({ text: text.toLowerCase(), path, start: first.start, end: first.start + text.length });
  }
  return tokens;
};

/** `words` are separated by spaces. */
export const isOneOf = (token: Token | undefined, words: string): boolean =>
  token !== undefined && ` ${words} `.includes(` ${token.text} `);
