/**
 * Finds the named parameters in a mapping's SQL, and names what makes it more than one query. This only gives better
 * errors: the database role and the read-only transaction prevent writes.
 */

import { isBlank, type Lexeme, lexSql } from '@perennial/domain/platform/sql/lexer';
import { type Message, msg } from '@perennial/messages/message';
import type { Engine } from '../rules.ts';

export const sqlParameters = ['from', 'to', 'today', 'time_zone', 'near_expiry_days'] as const;

type Token = { kind: Lexeme['kind'] | 'blank' | 'parameter'; text: string };

/** Joins the lexemes of `::`, `:name` and `$1`, and leaves out the semicolon that ends the statement. */
const tokensOf = (sql: string, engine: Engine): Token[] => {
  const tokens: Token[] = [];
  for (const lexeme of lexSql(engine, sql)) {
    const [{ kind, text }, before] = [lexeme, tokens.at(-1)];
    if (before?.text === ':' && /^[A-Za-z_]/.test(text) && kind === 'word')
      tokens.splice(-1, 1, { kind: 'parameter', text: `:${text}` });
    else if (before && /^(::|\$\d+)$/.test(before.text + text) && before.text.length === 1)
      before.text += text;
    // A database reads a no-break or full-width space as part of a name.
    else if (isBlank(lexeme)) tokens.push({ kind: 'blank', text: text.replaceAll(/[^\S\n\t]/g, ' ') });
    else tokens.push({ kind, text });
  }
  return tokens.slice(0, tokens.findLastIndex(({ kind, text }) => kind !== 'blank' && text !== ';') + 1);
};

const writes = /^(?:INSERT INTO|DELETE FROM|MERGE INTO|FOR UPDATE|FOR SHARE|LOCK IN)$/;

/** Returns why the text is not a single reading query, if it is not. */
export const sqlFault = (sql: string, engine: Engine): Message | undefined => {
  const tokens = tokensOf(sql, engine).filter(({ kind }) => kind !== 'blank');
  const words = tokens.map(({ text }) => text.toUpperCase());
  const first = words.find((word) => word !== '(') ?? '';
  if (first !== 'SELECT' && first !== 'WITH') return msg('bi.sqlStart', { word: first.slice(0, 40) });
  if (sql.includes('\0')) return msg('bi.sqlNul');
  let depth = 0;
  for (const [i, { kind, text }] of tokens.entries()) {
    const [before = '', word = '', after = ''] = [words[i - 1], words[i], words[i + 1]];
    if (kind === 'unclosed') return msg('bi.sqlUnclosed', { sign: text });
    if (text === ';') return msg('bi.sqlSeveral');
    if (writes.test(`${word} ${after}`)) return msg('bi.sqlWrites', { keyword: `${word} ${after}` });
    const isUpdate = word === 'UPDATE' && (before === '(' || before === ')');
    if (isUpdate || (word === 'INTO' && before !== '.')) return msg('bi.sqlWrites', { keyword: word });
    const isPositional = engine === 'mysql' ? text === '?' : /^\$\d/.test(text);
    if (isPositional || (kind === 'parameter' && !sqlParameters.some((name) => text === `:${name}`)))
      return msg('bi.sqlParameter', { name: text, known: sqlParameters.map((name) => `:${name}`) });
    depth += text === '(' ? 1 : text === ')' ? -1 : 0;
    if (depth < 0) return msg('bi.sqlUnclosed', { sign: ')' });
  }
  return depth > 0 ? msg('bi.sqlUnclosed', { sign: '(' }) : undefined;
};

/** Replaces each `:name` outside strings and comments. */
export const withParameters = (sql: string, engine: Engine, replace: (name: string) => string): string =>
  tokensOf(sql, engine)
    .map(({ kind, text }) => (kind === 'parameter' ? replace(text.slice(1)) : text))
    .join('');

/** A date stands for midnight, so `BETWEEN :from AND :to` or `<= :to` on a timestamp would miss the period's last day. */
export const throughLastDay = (sql: string, engine: Engine): string => {
  const tokens = tokensOf(sql, engine);
  const words = tokens.filter(({ kind }) => kind !== 'blank');
  const textAt = (i: number): string => words[i]?.text.toUpperCase() ?? '';
  const isBound = (i: number): boolean =>
    textAt(i - 1) === 'AND'
      ? words.findLast((word, at) => at < i - 1 && /^(AND|BETWEEN)$/i.test(word.text))?.text.toUpperCase() ===
        'BETWEEN'
      : textAt(i - 2) + textAt(i - 1) === '<=';
  const bounds = words.filter(
    ({ text }, i) => text === ':to' && isBound(i) && !['+', '-', '::'].includes(textAt(i + 1)),
  );
  const dayEnd = "(:to + INTERVAL '1' DAY - INTERVAL '0.000001' SECOND)";
  return tokens.map((token) => (bounds.includes(token) ? dayEnd : token.text)).join('');
};
