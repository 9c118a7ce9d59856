import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';

/** Each may be unclosed, because servers and loggers truncate statements. */
const token = new RegExp(
  [
    /'(?:[^']|'')*'?/u,
    /"(?:[^"]|"")*"?/u,
    /`[^`'"\n]*`/u,
    /(?<tag>\$(?:[\p{L}_][\p{L}\d_]*)?\$)[\s\S]*?(?:\k<tag>|$)/u,
    /\/\*[\s\S]*?(?:\*\/|$)/u,
    /(?:--|#(?![#>-])(?<!##))[^\n]*/u,
    // Parameters, names, and the line numbers of a stack trace.
    /\$\d+|[\p{L}_][\p{L}\d_$]*(?:\.(?:java|js|py|cs|php):\d+)?/u,
    /\d[\w.]*/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

/** Where these end depends on the engine and the session's settings: `\'`, a nested comment, `#` or `--` as an operator. */
const isAmbiguous = (text: string): boolean => {
  if (/^['"]/.test(text)) return text.includes(`\\${text[0]}`);
  if (text.startsWith('/*')) return text.includes('/*', 2);
  return /^(?:#|--\S)/.test(text) && /['"$]/.test(text);
};

/** Replaces literals and comments. Where a literal's end is uncertain, the rest is dropped. */
export const maskSql = (sql: string, engine?: DatabaseEngine): string => {
  let [masked, end] = ['', 0];
  for (const { 0: text, index } of sql.matchAll(token)) {
    masked += sql.slice(end, index);
    end = index + text.length;
    if (isAmbiguous(text)) return `${masked}? …`;
    const isName = /^(?:[\p{L}_`]|\$\d)/u.test(text) || (engine === 'postgresql' && text.startsWith('"'));
    if (isName) masked += text;
    else masked += /^[-#/]/.test(text) ? '/* ? */' : '?';
  }
  return masked + sql.slice(end);
};
