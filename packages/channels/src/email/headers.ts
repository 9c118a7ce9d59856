/** Header fields, read by `mailsplit` and `libmime`. */
import { decodeLabelled } from '@perennial/tabular/decode';
import mailsplit from '@zone-eu/mailsplit';
import { decode as fromBase64 } from 'libbase64';
import { Libmime } from 'libmime';
import { decode as fromQuotedPrintable } from 'libqp';
import addressParser from 'nodemailer/lib/addressparser';

/** Unfolded values by lower-case name, from the top. Each character stands for one byte. */
export type Headers = ReadonlyMap<string, readonly string[]>;

export const maxHeaderBytes = 512 * 1024;
const maxFieldBytes = 32 * 1024;

export const first = (headers: Headers, name: string): string => headers.get(name)?.[0] ?? '';

export const headersOf = (parsed: mailsplit.Headers): Headers => {
  const fields = Map.groupBy(parsed.getList(), ({ key }) => key);
  const unfolded = ({ line }: { line: string }): string =>
    line
      .slice(line.indexOf(':') + 1, maxFieldBytes)
      .replaceAll('\r\n', '')
      .trim();
  return new Map([...fields].map(([name, lines]) => [name, lines.map(unfolded)]));
};

/** The headers at the start of a message, whose body is not read. */
export const topHeaders = (message: Buffer): { headers: Headers; body: Buffer } => {
  const start = message.toString('latin1', 0, maxHeaderBytes);
  const { index = start.length, 0: emptyLine = '' } = /\r?\n\r?\n/.exec(start) ?? {};
  return {
    headers: headersOf(new mailsplit.Headers(message.subarray(0, index))),
    body: message.subarray(index + emptyLine.length),
  };
};

/** The label of an encoded word is as often wrong as that of a body. */
class Words extends Libmime {
  override decodeWord(charset: string, encoding: string, text: string): string {
    const bytes = /b/i.test(encoding) ? fromBase64(text) : fromQuotedPrintable(text.replaceAll('_', '=20'));
    return decodeLabelled(bytes, charset.replace(/\*.*/, ''));
  }
}
const words = new Words();

/** `charset` is that of the body, the best guess for bytes that are not in an encoded word. */
const textOf = (value: string, charset?: string): string =>
  decodeLabelled(Buffer.from(value, 'latin1'), /^utf-?16/i.test(charset ?? '') ? undefined : charset);

export const decodeHeader = (value: string, charset?: string): string =>
  words.decodeWords(textOf(value, charset));

/** A parameter of Content-Type or Content-Disposition. */
export const parameterOf = (header: string, name: string, charset?: string): string =>
  words.decodeWords(words.parseHeaderValue(textOf(header, charset)).params[name] ?? '');

export type Mailbox = { address: string; name: string };

/** In lower case, with groups flattened. Names stay encoded while the list is split, so that none can pose as an address. */
export const mailboxesIn = (values: readonly string[] = [], charset?: string): Mailbox[] =>
  values
    .flatMap((value) => addressParser(textOf(value, charset), { flatten: true }))
    .map(({ address = '', name }) => ({
      address: address.trim().toLowerCase(),
      name: words.decodeWords(name),
    }))
    .filter(({ address }) => address.length <= 254 && /^[^\s@<>]+@[^\s@<>]+$/.test(address));

/** The message ids in a header, without their angle brackets. */
export const idsIn = (value: string): string[] => {
  const ids = value.includes('<') ? value.match(/(?<=<)[^<>]{1,500}(?=>)/g) : value.match(/\S{1,500}/g);
  return (ids ?? []).map((id) => id.replace(/\s/g, '')).filter(Boolean);
};
