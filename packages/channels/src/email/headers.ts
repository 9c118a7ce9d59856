/** Header fields (RFC 5322), with encoded words (RFC 2047) and parameters (RFC 2231). */
import { addressParser } from 'postal-mime';
import { decodeText } from './charset.ts';

/** Unfolded values by lower-case name, from the top. Each character stands for one byte. */
export type Headers = ReadonlyMap<string, readonly string[]>;

export const first = (headers: Headers, name: string): string => headers.get(name)?.[0] ?? '';

const bytesOf = (binary: string): Buffer => Buffer.from(binary, 'latin1');

/** Replaces `=41` or `%41` by its byte. */
export const unescapeHex = (binary: string, sign: '=' | '%'): string =>
  binary.replace(sign === '=' ? /=([\da-f]{2})/gi : /%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );

const word = /=\?([^?\s]{1,40})\?([bq])\?([^?]*)\?=/gi;
const wordRun = new RegExp(`${word.source}(?:\\s*${word.source})*`, 'gi');

/** Joins the bytes of neighbouring words first, because some programs split a character between two. */
const decodeRun = (run: string): string => {
  const groups: { label: string; chunks: Buffer[] }[] = [];
  for (const [, label = '', kind = '', text = ''] of run.matchAll(word)) {
    const bytes = /b/i.test(kind)
      ? Buffer.from(text, 'base64')
      : bytesOf(unescapeHex(text.replaceAll('_', ' '), '='));
    const last = groups.at(-1);
    if (last?.label === label.toLowerCase() && !/2022/.test(label)) last.chunks.push(bytes);
    else groups.push({ label: label.toLowerCase(), chunks: [bytes] });
  }
  return groups.map(({ label, chunks }) => decodeText(Buffer.concat(chunks), label)).join('');
};

/** `charset` is that of the body, the best guess for bytes that are not in an encoded word. */
export const decodeHeader = (value: string, charset?: string): string =>
  decodeText(bytesOf(value), /^utf-?16/i.test(charset ?? '') ? undefined : charset).replace(
    wordRun,
    decodeRun,
  );

export type Mailbox = { address: string; name: string };

const asUtf8Word = (run: string): string => `=?utf-8?B?${Buffer.from(decodeRun(run)).toString('base64')}?=`;

/** In lower case, with groups flattened. Names stay encoded while the list is split, so that none can pose as an address. */
export const mailboxesIn = (values: readonly string[] = [], charset?: string): Mailbox[] =>
  values
    .flatMap((value) =>
      addressParser(decodeText(bytesOf(value), charset).replace(wordRun, asUtf8Word), { flatten: true }),
    )
    .map(({ address = '', name }) => ({ address: address.trim().toLowerCase(), name }))
    .filter(({ address }) => address.length <= 254 && /^[^\s@<>]+@[^\s@<>]+$/.test(address));

/** The message ids in a header, without their angle brackets. */
export const idsIn = (value: string): string[] => {
  const ids = value.includes('<') ? value.match(/(?<=<)[^<>]{1,500}(?=>)/g) : value.match(/\S{1,500}/g);
  return (ids ?? []).map((id) => id.replace(/\s/g, '')).filter(Boolean);
};

const parameter = /[;\s]([\w-]{1,40})(?:\*(\d{1,3}))?(\*)?\s*=\s*(?:"((?:[^"\\]|\\.)*)"?|([^;]*))/g;

/** A parameter of Content-Type or Content-Disposition, as bytes, with the charset that RFC 2231 may give it. */
export const parameterOf = (header: string, wanted: string): { value: string; charset?: string } => {
  const found = [...header.matchAll(parameter)].filter(([, name]) => name?.toLowerCase() === wanted);
  const extended = found.filter(([, , index, star]) => index !== undefined || star !== undefined);
  const sections =
    extended.length > 0 ? extended.sort((a, b) => Number(a[2] ?? 0) - Number(b[2] ?? 0)) : found.slice(0, 1);
  let charset: string | undefined;
  const values = sections.map(([, , , star, quoted, bare = ''], i) => {
    // Only these two escapes are undone: a backslash is also the second byte of some GBK characters.
    const text = quoted?.replace(/(?<![\x81-\xfe])\\(["\\])/g, '$1') ?? bare.trim();
    if (star === undefined) return text;
    const [prefix = '', label] = (i === 0 && /^([^']*)'[^']*'/.exec(text)) || [];
    charset ??= label;
    return unescapeHex(text.slice(prefix.length), '%');
  });
  return { value: values.join(''), ...(charset ? { charset } : {}) };
};
