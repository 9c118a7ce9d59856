/** Turns bytes into text. This is the only place that detects an encoding. */

import { isAscii, isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';
import { msg } from '@perennial/messages/message';
import { detect } from 'jschardet';
import { TableError } from './error.ts';

const byteOrderMarks = [
  { bytes: [0xef, 0xbb, 0xbf], encoding: 'utf-8' },
  { bytes: [0xff, 0xfe], encoding: 'utf-16le' },
  { bytes: [0xfe, 0xff], encoding: 'utf-16be' },
  { bytes: [0x84, 0x31, 0x95, 0x33], encoding: 'gb18030' },
] as const;

export const byteOrderMark = (head: Uint8Array): (typeof byteOrderMarks)[number] | undefined =>
  byteOrderMarks.find(({ bytes }) => bytes.every((byte, i) => head[i] === byte));

const aliases = new Map([
  ['cp936', 'gb18030'],
  ['gbk', 'gb18030'],
  ['cp950', 'big5'],
  ['cp932', 'shift_jis'],
  ['cp949', 'euc-kr'],
  ['latin-1', 'latin1'],
]);

export const decoderFor = (encoding: string, fatal = true): TextDecoder => {
  try {
    return new TextDecoder(aliases.get(encoding.toLowerCase()) ?? encoding, { fatal });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new TableError('encoding', msg('table.unknownEncoding', { encoding }));
  }
};

const tryDecode = (bytes: Uint8Array, encoding: string): string | undefined => {
  try {
    const text = decoderFor(encoding)
      .decode(bytes)
      .replace(/^\uFEFF+/, '');
    // No text file holds NUL; it shows a binary file, or UTF-16 or UTF-32 read as something else.
    return text.includes('\0') ? undefined : text;
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
};

const sampleBytes = 200_000;

const oneScript =
  /^((?:[\u0080-\u024f]|[\u0300-\u036f])+|\p{sc=Cyrillic}+|\p{sc=Greek}+|\p{sc=Hebrew}+|\p{scx=Arabic}+)$/u;

/** A few GBK words are valid UTF-8 by accident: 郑伟 reads as a Hebrew accent and a Greek letter. */
const isSoundUtf8 = (bytes: Buffer): boolean => {
  const text = bytes.toString('utf8', 0, sampleBytes);
  return (
    isUtf8(bytes) &&
    (/[\u0800-\uffff]/.test(text) || (text.match(/\P{ASCII}+/gu) ?? []).every((run) => oneScript.test(run)))
  );
};

/** The detector would take a few Chinese names among English headings for English, so it gets only these words. */
const wordsBeyondAscii = (bytes: Buffer): Buffer => {
  const text = bytes.toString('latin1');
  const from = Math.max(0, text.search(/[\x80-\xff]/) - 20);
  const words = text.slice(from, from + sampleBytes).split(/[^@-~\x80-\xff]+/);
  return Buffer.from(words.filter((word) => /[\x80-\xff]/.test(word)).join(' '), 'latin1');
};

/** By the detector's names. It also knows the others, so that a file in one of them is refused and not read as GBK. */
const accepted = new Map([
  ['utf-8', 'utf-8'],
  ['GB18030', 'gb18030'],
  ['utf-16-le', 'utf-16le'],
  ['utf-16-be', 'utf-16be'],
]);
const detectEncodings = [
  'GB18030',
  'utf-16-le',
  'utf-16-be',
  'big5',
  'windows-1252',
  'windows-1251',
  'cp932',
];

/** The detector's name of the encoding. Undefined where the bytes fit two. */
const guessEncoding = (given: Uint8Array): string | undefined => {
  const bytes = Buffer.from(given.buffer, given.byteOffset, given.length);
  const isWide = bytes.subarray(0, 4_000).includes(0);
  if (!isWide && isUtf8(bytes)) return isSoundUtf8(bytes) ? 'utf-8' : undefined;
  const sample = isWide ? bytes : wordsBeyondAscii(bytes);
  // UTF-8 with a few damaged bytes is often valid GBK too.
  const text = sample.toString();
  if (!isWide && text.split(/\p{sc=Han}/u).length > text.split('\uFFFD').length) return undefined;
  return detect(sample, { detectEncodings }).encoding ?? undefined;
};

/** UTF-8, UTF-16 or GBK. Undefined for any other encoding, and where the bytes fit two. */
export const detectEncoding = (bytes: Uint8Array): string | undefined =>
  accepted.get(guessEncoding(bytes) ?? '');

const knownLabel = (label = ''): string | undefined => {
  try {
    return decoderFor(label.replace(/^(?:x-|windows-|ms)(9\d\d)$/i, 'cp$1')).encoding;
  } catch (error) {
    if (error instanceof TableError) return undefined;
    throw error;
  }
};

/** Mail programs put these labels on anything, so the bytes must bear them out. Any other was chosen on purpose. */
const isDoubtful = (bytes: Uint8Array, label: string | undefined): boolean => {
  if (label === 'utf-8') return !isUtf8(bytes);
  if (label === 'gbk' || label === 'gb18030') return isUtf8(bytes);
  return !isAscii(bytes) && [undefined, 'windows-1252', 'iso-2022-jp'].includes(label);
};

/** Text whose label may be missing or wrong, as in a mail. Nobody can be asked, so a damaged byte becomes U+FFFD. */
export const decodeLabelled = (bytes: Uint8Array, label?: string): string => {
  if (isAscii(bytes) && !/2022|16/.test(label ?? '')) return Buffer.from(bytes).toString();
  const stated = byteOrderMark(bytes)?.encoding ?? knownLabel(label);
  const found = isDoubtful(bytes, stated) ? knownLabel(guessEncoding(bytes)) : undefined;
  return decoderFor(found ?? stated ?? 'utf-8', false).decode(bytes);
};

const gbk = new TextDecoder('gb18030');

/**
 * The output or log of programs, some of which write UTF-8 and others GBK. ASCII always stays as it is, so a stray byte
 * cannot hide the start of a secret from its masking.
 */
export const decodeOutput = (bytes: Buffer): string =>
  isUtf8(bytes)
    ? bytes.toString()
    : bytes.toString('latin1').replaceAll(/[\x80-\xff]+/g, (run) => {
        const own = Buffer.from(run, 'latin1');
        return isSoundUtf8(own) ? own.toString() : gbk.decode(own);
      });

const undecodable = (bytes: Uint8Array, known: string | undefined): TableError => {
  const nul = bytes.indexOf(0);
  if (nul !== -1 && !known?.startsWith('utf-16'))
    return new TableError(
      'encoding',
      msg('table.nul'),
      bytes.subarray(0, nul).filter((byte) => byte === 0x0a).length + 1,
    );
  return new TableError(
    'encoding',
    known === undefined ? msg('table.encodingUnclear') : msg('table.wrongEncoding', { encoding: known }),
  );
};

/** Detects UTF-8, UTF-16 and GBK. @throws TableError `encoding`, which names the option that settles it. */
export const encodingOf = (bytes: Uint8Array): string => {
  const found = detectEncoding(bytes);
  if (found === undefined) throw undecodable(bytes, undefined);
  return found;
};

/**
 * Returns the text without its byte order mark. A mark wins over `encoding`; with neither, the encoding is detected.
 * @throws TableError `encoding`
 */
export const decodeText = (bytes: Uint8Array, encoding?: string): string => {
  const known = byteOrderMark(bytes)?.encoding ?? encoding ?? encodingOf(bytes);
  const text = tryDecode(bytes, known);
  if (text === undefined) throw undecodable(bytes, known);
  return text;
};
