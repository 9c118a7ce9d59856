/** Masks what looks like a credential or an SQL value in a log entry. Names in free text stay. */
import { maskSql } from './mask-sql.ts';

const secretName =
  /pass(?:word|wd|phrase)?|pwd|secret|token|(?:api|access|private|secret|app)[_-]?key|credentials?|session_?id|signature|密码|口令|密钥|令牌/
    .source;
/** Everything after these is masked. */
const listName = /authorization|cookie|parameters|params|bindings|binds|args|参数/.source;
const assigned = /\\?["']?[ \t]{0,9}(?:=>|[:=：>])[ \t]{0,9}/.source;
const value = /"(?:\\.|[^"\\])*"?|'(?:\\.|''|[^'\\])*'?|[^\s]+/.source;
const sensitiveKey = new RegExp(`(?:${secretName}|${listName})$`, 'i');

/** Masked before SQL is: a statement inside JSON would turn the quotes after it inside out. */
const quotedSecret = new RegExp(`((?:${secretName})"${assigned})"(?:\\\\.|[^"\\\\])*"`, 'gi');

/** The first group of each is kept. */
const credentials = [
  /(:\/\/[^\s:/@]{0,200}:)\S{1,500}(?=@)/g,
  /(\b(?:Bearer|Basic) |--password |\b(?:mysql|mariadb)\w* [^\n]{0,200}?(?<= )-p)\S+/g,
  /()\beyJ[\w-]+\.[\w.-]+/g,
  new RegExp(`((?:${secretName})${assigned})(?:${value})`, 'gi'),
];

/** Values that drivers and servers print outside a statement, without reliable quoting. */
const valueList = new RegExp(
  `((?:${listName})${assigned}|binding parameter |row contains |\\)=(?=\\()| near (?=['"])|-----BEGIN )[\\s\\S]*`,
  'i',
);

const sqlStart =
  /\b(?:select[\s(*]|(?:insert|replace|merge)\s+(?:ignore\s+)?into\s|update\s[^\n'"]{1,200}?\sset\s|delete\s+from\s|where\s|values\s*\(|(?:call|exec|execute)\s+[\w.]+\s*[(@']|set\s+\S{1,100}\s*=|(?:create|alter)\s+(?:user|role|table)\s|do\s+\$|(?:statement|sql):)/i;

const maskProse = (text: string): string =>
  text
    .replace(/(?<![A-Za-z])'[\s\S]*?(?:(?<!['\\])'(?![\w'])|$)/g, '?')
    .replace(/((?:for (?:type|enum) [\w ]{1,40}:|value|range:) )"[^\n]*/g, '$1?');

const maskText = (text: string): string => {
  const rest = text.replace(valueList, '$1***').replace(quotedSecret, '$1"***"');
  const start = rest.search(sqlStart);
  const masked =
    start === -1 ? maskProse(rest) : maskProse(rest.slice(0, start)) + maskSql(rest.slice(start));
  return credentials.reduce((result, pattern) => result.replace(pattern, '$1***'), masked);
};

const maskMember = (key: string, member: unknown): unknown => {
  if (sensitiveKey.test(key)) return '***';
  return typeof member === 'string' ? maskText(member) : member;
};

export const maskLogEntry = (entry: string): string => {
  if (!entry.startsWith('{')) return maskText(entry);
  try {
    return JSON.stringify(JSON.parse(entry), maskMember);
  } catch {
    // Truncated, or not JSON.
    return maskText(entry.replaceAll('\\u0027', "'"));
  }
};
