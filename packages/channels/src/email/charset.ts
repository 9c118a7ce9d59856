/** Decodes text whose charset label may be missing or wrong. */
import { isAscii, isUtf8 } from 'node:buffer';

const aliases: [RegExp, string][] = [
  // Mail labelled GB2312 often holds characters that only its supersets have.
  [/^(x-)?(gb|cp936|ms936|windows-936|euc-?cn|chinese)/, 'gb18030'],
  [/^(cp|ms|windows-)950$/, 'big5'],
  [/^(cp|ms)932$/, 'shift_jis'],
  [/^(cp|ms)949$/, 'euc-kr'],
];

/** The standard name of a label; undefined for one that is unknown. */
const encodingOf = (label = ''): string | undefined => {
  const name = label.replace(/["'\s]|\*.*/g, '').toLowerCase();
  try {
    return new TextDecoder(aliases.find(([pattern]) => pattern.test(name))?.[1] ?? name).encoding;
  } catch {
    return undefined;
  }
};

const decode = (bytes: Uint8Array, encoding: string): string => new TextDecoder(encoding).decode(bytes);

const rows = (encoding: string, first: number, last: number, firstTrail: number): string => {
  const bytes: number[] = [];
  for (let lead = first; lead <= last; lead++)
    for (let trail = firstTrail; trail <= 0xfe; trail++) bytes.push(lead, trail, 0x20);
  return decode(Uint8Array.from(bytes), encoding).replace(/\P{sc=Han}/gu, '');
};

/** Level 1 of GB 2312 and of Big5: the characters that nearly all Chinese text consists of. */
let frequent: Set<string> | undefined;

const sampleLength = 4_000;
const beyondAscii = (text: string): string[] => [...text.replace(/\p{ASCII}+/gu, '').slice(0, sampleLength)];

/** From 0 to 1. Text in the wrong encoding has mostly rare characters, or single ones inside Latin words. */
const chineseShare = (text: string): number => {
  frequent ??= new Set(rows('gb18030', 0xb0, 0xd7, 0xa1) + rows('big5', 0xa4, 0xc5, 0x40));
  if (!/\p{sc=Han}{2}|(?<![a-z])\p{sc=Han}(?![a-z])/iu.test(text)) return 0;
  const characters = beyondAscii(text);
  const usual = characters.filter(
    (one) => frequent?.has(one) || /[\u3000-\u301f\uff01-\uff5e“”‘’…—]/.test(one),
  );
  return usual.length / characters.length;
};

const damagedShare = (text: string): number => {
  const characters = beyondAscii(text);
  return characters.filter((one) => one === '\ufffd').length / characters.length;
};

const chinese = ['gb18030', 'big5'];

const guessChinese = (bytes: Uint8Array): string | undefined =>
  chinese
    .map((encoding) => decode(bytes, encoding))
    .map((text) => ({ text, share: chineseShare(text) }))
    .sort((a, b) => b.share - a.share)
    .find(({ share }) => share >= 0.65)?.text;

const byteOrderMark = ([a, b]: Uint8Array): string | undefined => {
  if (a === 0xff && b === 0xfe) return 'utf-16le';
  return a === 0xfe && b === 0xff ? 'utf-16be' : undefined;
};

export const decodeText = (bytes: Uint8Array, label?: string): string => {
  const declared = byteOrderMark(bytes) ?? encodingOf(label) ?? 'windows-1252';
  if (declared.startsWith('utf-16') || (declared === 'iso-2022-jp' && isAscii(bytes)))
    return decode(bytes, declared);
  const utf8 = decode(bytes, 'utf-8');
  if (isAscii(bytes)) return utf8;
  const asDeclared = declared === 'utf-8' ? utf8 : decode(bytes, declared);
  const saysChinese = chinese.includes(declared);
  // A few short GBK words, such as 状态, are valid UTF-8 too.
  if (isUtf8(bytes))
    return saysChinese && chineseShare(asDeclared) === 1 && chineseShare(utf8) === 0 ? asDeclared : utf8;
  if (saysChinese) return chineseShare(asDeclared) >= 0.65 ? asDeclared : (guessChinese(bytes) ?? asDeclared);
  // Programs put these two labels on anything. Any other was chosen on purpose.
  if (declared !== 'utf-8' && declared !== 'windows-1252') return asDeclared;
  if (damagedShare(utf8) < 0.25) return utf8;
  return guessChinese(bytes) ?? decode(bytes, 'windows-1252');
};
