/** Finds lot and document numbers in a text: after a label, or by the vendor's patterns. */
import { maxDataScope } from './rules.ts';

const code = String.raw`(?:[记收付转]-?)?(?=[a-z/_-]{0,20}\d)[a-z\d][a-z\d/_-]{2,58}[a-z\d]`;
const rangeEnd = String.raw`(?: ?(?:到|至|~|to) ?(?=[a-z/_-]{0,20}\d)[a-z\d][a-z\d/_-]{1,59})?`;
const label = String.raw`批次?号|批次|单据编?号|单号?|凭证号?|发票号?|序列号|\b(?:udi|(?:lot|batch|order|invoice|document|voucher|serial)(?: no\.?| number)?)`;
/** After a comma, digits alone may be a quantity, a date or a telephone number. */
const separator = '(?: ?[、和] ?|(?:, ?| and )(?=[a-z]))';
const labelled = new RegExp(
  `(?:${label})[ :#为是]{0,3}(?!t-\\d|[\\d.]+[元万个件条张行年])(${code}${rangeEnd}(?:${separator}${code}){0,20})`,
  'gi',
);

const wildcards: Record<string, string> = { '#': String.raw`\d`, '@': '[a-z]', '?': String.raw`[a-z\d]` };

/** A pattern has a fixed length, so no text can make it slow. */
const expressionOf = (pattern: string): RegExp => {
  const source = pattern.replace(/[ -/:-@[-`{-~]/g, (char) => wildcards[char] ?? `\\${char}`);
  return new RegExp(String.raw`(?<![a-z\d])${source}(?![a-z\d])${rangeEnd}`, 'gi');
};

const normal = (text: string): string => text.slice(0, 20_000).normalize('NFKC');

export const numbersLike = (text: string, patterns: readonly string[] = []): string[] =>
  patterns.flatMap((pattern) => normal(text).match(expressionOf(normal(pattern))) ?? []);

/** Returns them as a ticket's affected data, or undefined. An ellipsis stands for those that do not fit. */
export const affectedDataIn = (text: string, patterns?: readonly string[]): string | undefined => {
  const byLabel = [...normal(text).matchAll(labelled)].flatMap(([, list = '']) =>
    list.split(new RegExp(separator, 'i')),
  );
  const all = [...new Set([...byLabel, ...numbersLike(text, patterns)])].join(', ');
  if (all.length <= maxDataScope) return all || undefined;
  return `${all.slice(0, all.lastIndexOf(', ', maxDataScope - 3))}, …`;
};
