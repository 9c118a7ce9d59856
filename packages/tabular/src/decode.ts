/** Decodes a text file. An encoding is detected only where the bytes leave little doubt. */
import { TextDecoder } from 'node:util';
import { withZh } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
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

const sampleLength = 200_000;
const nonAsciiRun = /[\u0080-\u{10ffff}]+/gu;
const isLetter = (character: string | undefined): boolean => /[A-Za-z]/.test(character ?? '');

let common: Set<string> | undefined;

/** GB 2312's punctuation and its 3,755 level-1 characters, which make up over 99% of Chinese text. */
const commonChinese = (): Set<string> => {
  const leads = [0xa1, 0xa3, ...Array.from({ length: 40 }, (_, i) => 0xb0 + i)];
  const pairs = leads.flatMap((lead) => Array.from({ length: 94 }, (_, i) => [lead, 0xa1 + i]).flat());
  return new Set(new TextDecoder('gb18030').decode(Uint8Array.from(pairs)));
};

/**
 * Almost any bytes are valid GB 18030. Western text then gives rare characters inside Latin words ("J黵gen"), and Big5
 * gives kana and private-use characters.
 */
const looksChinese = (decoded: string): boolean => {
  common ??= commonChinese();
  const text = decoded.slice(0, sampleLength);
  let [all, plausible] = [0, 0];
  for (const { 0: run, index } of text.matchAll(nonAsciiRun)) {
    all += run.length;
    const insideWord = run.length === 1 && isLetter(text[index - 1]) && isLetter(text[index + 1]);
    const foreign = /[\u0370-\u04ff\u3040-\u312f\ue000-\uf8ff]/.test(run);
    if (!insideWord && !foreign && [...run].some((character) => common?.has(character)))
      plausible += run.length;
  }
  return plausible >= 0.7 * all;
};

/** UTF-8 with a few damaged bytes is often valid GB 18030 too. */
const isDamagedUtf8 = (bytes: Uint8Array): boolean => {
  const text = new TextDecoder().decode(bytes.subarray(0, sampleLength));
  return (text.match(/[\u4e00-\u9fff]/g)?.length ?? 0) > (text.match(/\uFFFD/g)?.length ?? 0);
};

const oneScript =
  /^((?:[\u0080-\u024f]|[\u0300-\u036f])+|\p{sc=Cyrillic}+|\p{sc=Greek}+|\p{sc=Hebrew}+|\p{scx=Arabic}+)$/u;

/** A few GBK words are valid UTF-8 by accident: 郑伟 reads as a Hebrew accent and a Greek letter. */
const isAccidentalUtf8 = (text: string): boolean =>
  !/[\u0800-\uffff]/.test(text) &&
  (text.slice(0, sampleLength).match(nonAsciiRun) ?? []).some((run) => !oneScript.test(run));

/** UTF-16 without a mark shows in the zero bytes of its separators and line ends. */
const unmarkedUtf16 = (bytes: Uint8Array): string | undefined => {
  const head = bytes.subarray(0, 4_000);
  const zeros = (parity: number): number => head.filter((byte, i) => byte === 0 && i % 2 === parity).length;
  const [even, odd] = [zeros(0), zeros(1)];
  return even + odd < 3 ? undefined : odd > even ? 'utf-16le' : 'utf-16be';
};

/** Returns the name of the encoding. */
const detect = (bytes: Uint8Array): string | undefined => {
  const wide = unmarkedUtf16(bytes);
  if (wide !== undefined) {
    const text = tryDecode(bytes, wide);
    return text !== undefined && /[\r\n]/.test(text) ? wide : undefined;
  }
  const utf8 = tryDecode(bytes, 'utf-8');
  if (utf8 !== undefined && !isAccidentalUtf8(utf8)) return 'utf-8';
  const chinese = tryDecode(bytes, 'gb18030');
  if (chinese === undefined || !looksChinese(chinese)) return utf8 === undefined ? undefined : 'utf-8';
  return utf8 === undefined && !isDamagedUtf8(bytes) ? 'gb18030' : undefined;
};

const undecodable = (bytes: Uint8Array, known: string | undefined): TableError => {
  const nul = bytes.indexOf(0);
  if (nul !== -1 && unmarkedUtf16(bytes) === undefined && !known?.startsWith('utf-16'))
    return new TableError(
      'encoding',
      msg('table.nul'),
      bytes.subarray(0, nul).filter((byte) => byte === 0x0a).length + 1,
    );
  return new TableError(
    'encoding',
    known === undefined
      ? withZh(msg('table.encodingUnclear'))
      : withZh(msg('table.wrongEncoding', { encoding: known })),
  );
};

export const isGbk = (bytes: Uint8Array): boolean => detect(bytes) === 'gb18030';

/** Detects UTF-8, UTF-16 and GBK. @throws TableError `encoding`, which names the option that settles it. */
export const encodingOf = (bytes: Uint8Array): string => {
  const found = detect(bytes);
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
