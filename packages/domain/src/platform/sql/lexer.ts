/**
 * Splits SQL into lexemes, which joined give the same text again.
 * Sources: "Lexical Structure" in PostgreSQL's documentation, and "Language Structure" in MySQL's.
 */
import type { DatabaseEngine } from '../../delivery/site-data/rules.ts';

const kinds = ['space', 'comment', 'string', 'quotedName', 'unclosed', 'word', 'number', 'symbol'] as const;

/** `unclosed` is the start of a comment, string or name that has no end. A symbol is one character. */
export type Lexeme = { kind: (typeof kinds)[number]; text: string; start: number };

/** Both engines take every character outside ASCII for a letter. Here its spaces are spaces. */
const letter = String.raw`[^\s\x00-\x40\x5b-\x5e\x60\x7b-\x7f]`;
const restOfWord = String.raw`(?:${letter}|[\d$])*`;

/** Text between two quotes, in which a doubled quote stands for one. */
const quoted = (quote: string): string => `${quote}[^${quote}]*(?:${quote}${quote}[^${quote}]*)*${quote}`;

/** The same, where a backslash also escapes the next character. */
const escaped = (quote: string): string =>
  String.raw`${quote}[^${quote}\\]*(?:(?:\\.|${quote}${quote})[^${quote}\\]*)*${quote}`;

const lexer = (syntax: Record<'comment' | 'string' | 'quotedName' | 'unclosed', string>): RegExp => {
  const patterns = {
    ...syntax,
    space: String.raw`\s+`,
    word: letter + restOfWord,
    number: String.raw`\d(?:${letter}|\d)*`,
    symbol: '.',
  };
  return new RegExp(kinds.map((kind) => `(?<${kind}>${patterns[kind]})`).join('|'), 'gsu');
};

const lexers: Record<DatabaseEngine, RegExp> = {
  mysql: lexer({
    comment: String.raw`(?:--(?=\s|$)|#)[^\n]*|/\*.*?\*/`,
    string: `${escaped("'")}|${escaped('"')}`,
    quotedName: quoted('`'),
    unclosed: '/\\*|[\'"`]',
  }),
  postgresql: lexer({
    // Comments nest. This reads two levels.
    comment: String.raw`--[^\n\r]*|/\*(?:/\*(?:(?!\*/).)*\*/|(?!/\*).)*?\*/`,
    string: String.raw`[eE]${escaped("'")}|${quoted("'")}|(?<tag>\$(?:${letter}(?:${letter}|\d)*)?\$).*?\k<tag>`,
    quotedName: quoted('"'),
    unclosed: String.raw`/\*|['"]`,
  }),
};

export const lexSql = (engine: DatabaseEngine, sql: string): Lexeme[] =>
  Array.from(sql.matchAll(lexers[engine]), ({ 0: text, index, groups }) => ({
    kind: kinds.find((kind) => groups?.[kind]) ?? 'symbol',
    text,
    start: index,
  }));

export const isBlank = ({ kind }: Lexeme): boolean => kind === 'space' || kind === 'comment';

export const isName = (lexeme: Lexeme | undefined): lexeme is Lexeme & { kind: 'word' | 'quotedName' } =>
  lexeme?.kind === 'word' || lexeme?.kind === 'quotedName';

/** A name in double quotes or backticks, without them. */
export const unquotedName = (text: string): string => {
  const quote = text.charAt(0);
  return text.slice(1, -1).replaceAll(quote + quote, quote);
};

/** A name as PostgreSQL reads it. Without quotes, only its ASCII letters become lower case. */
export const postgresName = (text: string): string =>
  text.startsWith('"') ? unquotedName(text) : text.replaceAll(/[A-Z]/g, (upper) => upper.toLowerCase());
