/** Connection strings as people type them. They are secrets, so no part of one may appear in a message. */
import type { DatabaseEngine } from './rules.ts';

const scheme = /^\s*(postgres(?:ql)?|mysql|mariadb):\/\//;

/** An `@` in the value of one of these parameters does not end the password. */
const parameter = /[?&](?:user|password|application_name|options|host|socket|ssl[\w-]*)=/;

const server = /^(?:\[[\da-f:.]+\]|[^\s/?#:@[\]]*)(?::(\d{1,5}))?(?:\/[^?#]*)?(?:\?[^#]*)?$/i;

/** In `user@host/a@b`, `b` may be the host or the end of the database's name. */
const ambiguous = /@[^@]*\/[^@]*@[^/:]*$/;

export const engineOfUrl = (text: string): DatabaseEngine | undefined => {
  const name = scheme.exec(text)?.[1];
  return name === undefined ? undefined : name.startsWith('postgres') ? 'postgresql' : 'mysql';
};

/** Keeps a valid percent-encoding. Otherwise `%` is a character like any other. */
const encoded = (part: string): string => {
  try {
    decodeURIComponent(part);
    return part.replace(/[^\w.~%!$&'()*+,;=:-]/gu, encodeURIComponent);
  } catch {
    return encodeURIComponent(part.toWellFormed());
  }
};

/** The password ends at the last `@`. Returns undefined if what follows is no host, port and database. */
const parse = (text: string): string | undefined => {
  const [prefix] = scheme.exec(text) ?? [];
  if (prefix === undefined) return undefined;
  const rest = text.slice(prefix.length).trimEnd();
  const head = rest.slice(0, parameter.exec(rest)?.index);
  const at = head.lastIndexOf('@');
  const [address, port = '0'] = server.exec(rest.slice(at + 1)) ?? [];
  if (address === undefined || Number(port) > 65_535 || ambiguous.test(head)) return undefined;
  const [user = '', ...password] = rest.slice(0, at).split(':');
  const login = [user, ...(password.length > 0 ? [password.join(':')] : [])].map(encoded).join(':');
  return `${prefix.trim()}${at < 0 ? '' : `${login}@`}${address}`;
};

/** An application's own form, such as `jdbc:mysql://` or `mysql+pymysql://`, does not work for backups. */
export const isDatabaseUrl = (text: string): boolean => parse(text) !== undefined;

/** Percent-encodes the user and password of a connection string. Returns any other text as it is. */
export const encodeLogin = (text: string): string => parse(text) ?? text;
