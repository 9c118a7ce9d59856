/** Finds the lines above a quote that hold nothing but a date, names and a known subject. */
import { bareSubject } from '@perennial/domain/desk/inbound/subject';
import { attributionLength, fieldIn, isSeparator } from './quotes.ts';

/** What a ticket's mails are called, and who writes them. */
export type Correspondence = { subjects: readonly string[]; names: readonly string[] };

const dateWords =
  /\b(?:(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|(?:nov|dec)(?:ember)?|on|at|[ap]m|gmt|utc|cst)\b|(?:星期|周|週)[一二三四五六日天]|[上中下]午|[早晚]上|凌晨|(?<!\d)\d{1,4}(?!\d) ?[年月日时分秒]?|[-+/:.,()]/gi;
const attributionWords = /^在|[于於](?= ?\d)|(?:写道|寫道|wrote) ?:$/g;
const address = /[<[(]? ?(?:mailto:)?[\w.+=-]{1,64}@[\w.-]{1,200} ?[>\])]?/g;
/** The sender's address book may have another name than ours. */
const shortName = /^(?:\p{sc=Han}{1,4}|[\w.-]{1,20}|\p{Lu}[\w.-]{0,19}(?: \p{Lu}[\w.-]{0,19}){1,2}|)$/u;
const hasWords = (text: string): boolean => /[\p{L}\d]/u.test(text);

/** `simplified` cuts longer lines, whose end is then unknown. */
const maxLine = 300;

const comparable = (subject: string): string => bareSubject(subject.normalize('NFKC')).replace(/[\s*]/g, '');

export const isKnownSubject = ({ subjects }: Correspondence, subject: string): boolean =>
  ['', ...subjects].some((one) => comparable(one) === comparable(subject));

/** `simple` holds the simplified form of each line. */
export const headerLines = (
  lines: readonly string[],
  simple: readonly string[],
  known: Correspondence,
): boolean[] => {
  const subjects = new Set(known.subjects.map(comparable));
  const names = [...new Set(known.names.filter(Boolean).map((name) => name.normalize('NFKC')))].sort(
    (a, b) => b.length - a.length,
  );
  const marked = (text: string): string =>
    names.reduce((rest, name) => rest.replaceAll(name, '\t'), text.replace(address, '\n'));
  /** A tab marks a known name, and a line break an address. */
  const isPerson = (text: string): boolean => {
    const [name = '', ...after] = text.split('\n');
    const bare = name
      .replace(/["'“”]/g, '')
      .trim()
      .replace(/ +/g, ' ');
    return !hasWords(after.join('')) && (name.includes('\t') ? !hasWords(name) : shortName.test(bare));
  };
  const isField = (line: string): boolean => {
    const field = fieldIn(line);
    if (!field) return false;
    if (field.name === 'subject') return subjects.has(comparable(field.value));
    if (field.name === 'date') return !hasWords(field.value.replace(dateWords, ''));
    // Only the first person may be unknown and have no address: later words may be a remark.
    return marked(field.value)
      .split(/[;,、]/)
      .every((one, i) => isPerson(one) && (i === 0 || one.includes('\n') || !hasWords(one)));
  };
  const isHeader = simple.map((line) => isSeparator(line) || isField(line));
  for (let at = 0; at < simple.length; at++) {
    const length = attributionLength(simple, at);
    if (length === 0) continue;
    const joined = simple.slice(at, at + length).join(' ');
    if (isPerson(marked(joined).replace(attributionWords, '').replace(dateWords, '')))
      isHeader.fill(true, at, at + length);
  }
  return isHeader.map((is, at) => is && (lines[at]?.length ?? 0) <= maxLine);
};
