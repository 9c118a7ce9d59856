/** Byte-level tests for values that a fix would not change, which then need no decoding. */
import type { Fix, Rule } from '../plan/rules.ts';
import type { Untouched } from './rules.ts';

const backslash = 0x5c;
const space = 0x20;
const isPrinted = (byte: number): boolean => byte >= space && byte < 0x7f && byte !== backslash;
/** UTF-8 lead bytes of U+4000 to U+9FFF (Han), which only `undouble-encoding` can change. */
const isHanLead = (byte: number): boolean => byte >= 0xe4 && byte <= 0xe9;

/** Builds a lookup table of allowed bytes. */
const only = (printed: RegExp, han = true): Uint8Array =>
  Uint8Array.from({ length: 256 }, (_, byte) => {
    const isHan = isHanLead(byte) || (byte >= 0x80 && byte < 0xc0);
    return (isPrinted(byte) && printed.test(String.fromCharCode(byte))) || (han && isHan) ? 1 : 0;
  });

const endsSolid = (bytes: Uint8Array, start: number, end: number): boolean => {
  const last = bytes[end - 1] ?? 0;
  if (last >= 0x80) return end - start >= 3 && isHanLead(bytes[end - 3] ?? 0);
  // A letter after a backslash is an escape sequence.
  return isPrinted(last) && last !== space && (end - start === 1 || bytes[end - 2] !== backslash);
};
const isSolid: Untouched = (bytes, start, end) => {
  const first = bytes[start] ?? 0;
  return (
    start === end ||
    (((isPrinted(first) && first !== space) || isHanLead(first)) && endsSolid(bytes, start, end))
  );
};

const byFix: Readonly<Record<Fix, Uint8Array | Untouched>> = {
  'trim': isSolid,
  'trim-padding': (bytes, start, end) => start === end || bytes[end - 1] !== space,
  'null-if-empty': (_, start, end) => start < end,
  'null-if-zero-date': (bytes, start) => bytes[start] !== 0x30,
  'upper': only(/[^a-z]/),
  'lower': only(/[^A-Z]/),
  'collapse-spaces': only(/[^ ]/),
  'strip-thousands': only(/[^,]/),
  'half-width': only(/./),
  'nfc': only(/./),
  'strip-nul': only(/./),
  'strip-control': only(/./),
  'undouble-encoding': only(/./, false),
};

const isNull = (bytes: Uint8Array, start: number, end: number): boolean =>
  end - start === 2 && bytes[start] === backslash && bytes[start + 1] === 0x4e;

const consistsOf =
  (known: Uint8Array): Untouched =>
  (bytes, start, end) => {
    for (let i = start; i < end; i++) if (known[bytes[i] ?? 0] === 0) return false;
    return true;
  };

/**
 * `nulls`: whether NULL can occur and is accepted. Returns undefined if a rule needs the decoded text, and
 * `true` if no test is needed.
 */
export const untouchedBy = (
  rules: readonly Rule[],
  nulls: 'never' | 'taken' | 'refused',
  isInTargetForm: Untouched | true = true,
): Untouched | true | undefined => {
  const tests: Untouched[] = isInTargetForm === true ? [] : [isInTargetForm];
  let nullStays = nulls !== 'refused';
  for (const rule of rules) {
    if (rule.action !== 'fix') return undefined;
    if ('default' in rule) nullStays &&= nulls === 'never';
    else {
      const test = byFix[rule.fix];
      tests.push(typeof test === 'function' ? test : consistsOf(test));
    }
  }
  if (tests.length === 0 && nullStays) return true;
  return (bytes, start, end) => {
    if (isNull(bytes, start, end)) return nullStays;
    for (const test of tests) if (!test(bytes, start, end)) return false;
    return true;
  };
};
