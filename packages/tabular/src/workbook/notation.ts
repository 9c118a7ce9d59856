/** What a number format does to an amount: how it scales the number, and which unit and currency it shows. */
import { memo } from '@perennial/domain/contracts/calendar/memo';
import { splitCurrency } from '@perennial/domain/input/money';
import { format, getFormatInfo } from 'numfmt';

export type Notation = {
  /** The displayed number is the stored one divided by ten to this power. */
  divisor: number;
  /** The power of ten that the displayed unit stands for: 0 for 元, 4 for 万. */
  unit?: number | undefined;
  /** Null for a sign that several currencies share, in a country that is not known here. */
  currency?: string | null | undefined;
  /** Any other displayed text, such as `/年`. */
  rest: string;
};

const plain: Notation = { divisor: 0, rest: '' };

/** By the sign and the locale of `[$$-1004]` or `[$$-en-SG]`. Source: MS-LCID. */
const localCurrencies: [RegExp, string][] = [
  [/^\$-(409|en-US)$/i, 'USD'],
  [/^\$-(C04|3C09|\w+-HK)$/i, 'HKD'],
  [/^\$-(404|\w+-TW)$/i, 'TWD'],
  [/^\$-(1004|4809|\w+-SG)$/i, 'SGD'],
  [/^\$-(C09|\w+-AU)$/i, 'AUD'],
  [/^\$-(1009|C0C|\w+-CA)$/i, 'CAD'],
  [/^\$-(1409|\w+-NZ)$/i, 'NZD'],
  [/^[¥￥]-(804|478|\w+-CN)$/i, 'CNY'],
  [/^[¥￥]-(411|\w+-JP)$/i, 'JPY'],
];

/** Stands for a sign whose currency is not known. */
const unknownSign = '¤';

/** Without its locale, a format shows every number with a decimal point. */
const withoutLocale = (pattern: string): string =>
  pattern.replaceAll(/\[\$([^\]-]*)(?:-0*([^\]]*))?\]/g, (_, sign: string, locale?: string) => {
    if (!locale || !/^[$¥￥]$/.test(sign)) return `"${sign}"`;
    return `"${localCurrencies.find(([tag]) => tag.test(`${sign}-${locale}`))?.[1] ?? unknownSign}"`;
  });

const powers: Record<string, number> = { 十: 1, 百: 2, 千: 3, 仟: 3, 万: 4, 萬: 4, 亿: 8, 億: 8, k: 3, w: 4 };

/** 千克 and 千米 are units of their own. */
const multiple = /[十百千仟]?[万萬亿億]|[千仟](?![克米瓦卡帕伏赫升焦牛])|百(?=元)/;

/** Such as 6 for 百万元, and 0 for 元. Undefined if the text has no such word. */
export const powerIn = (text: string): number | undefined => {
  const word = multiple.exec(text)?.[0];
  if (word === undefined) return /[元圆]/.test(text) ? 0 : undefined;
  return [...word].reduce((sum, one) => sum + (powers[one] ?? 0), 0);
};

const notationAt = (pattern: string, number: number, isMoney: boolean): Notation => {
  const standard = withoutLocale(pattern);
  if (!['number', 'grouped', 'currency', 'general'].includes(getFormatInfo(standard).type)) return plain;
  const shown = format(standard, number);
  const digits = /\d([\d,. ]*\d)?/.exec(shown)?.[0] ?? '';
  const size = Number(digits.replaceAll(/[, ]/g, ''));
  const { currency, rest } = splitCurrency(shown.replace(digits, ' '));
  const words = rest.replaceAll(/[\s()+\-−]/g, '');
  const letter = isMoney && /^[kw]$/i.test(words) ? words.toLowerCase() : undefined;
  return {
    divisor: size > 0 ? Math.round(Math.log10(Math.abs(number) / size)) : 0,
    unit: letter ? powers[letter] : powerIn(words),
    currency: shown.includes(unknownSign) ? null : currency,
    rest: letter ? '' : words.replace(multiple, '').replace(/[元圆]/, ''),
  };
};

/** Tried on a number that is large enough to show after any scaling. */
const notationsOf = memo(1_000, (pattern: string) =>
  [false, true].map((isMoney) => [1e10, -1e10].map((number) => notationAt(pattern, number, isMoney))),
);

/** `isMoney`: K and W count as units too. */
export const notationOf = (pattern: string, number: number, isMoney: boolean): Notation => {
  // A condition, as in `[>=10000]0\.0,"万";0`, makes it depend on the number.
  if (/\[[<>=]/.test(pattern)) return notationAt(pattern, number, isMoney);
  return notationsOf(pattern)[Number(isMoney)]?.[Number(number < 0)] ?? plain;
};
