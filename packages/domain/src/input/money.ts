/** Sums of money as people type them: `120000`, `¥120,000.00`, `12万`, `1万2`, `USD 5,000`. */

import { minorUnits } from '@perennial/messages/format/money';
import { isCurrency } from '../contracts/contract/currency.ts';
import { halfWidth } from './half-width.ts';

/** In minor units. */
export type Money = { amount: number; currency: string };

/** What a bare number means. `scale` is 10,000 in a column of 万元. */
export type MoneyUnit = { currency: string; scale: number };

const currencyWords: [RegExp, string][] = [
  [/日元|JP[¥￥]|円/i, 'JPY'],
  [/人民币|RMB|CN¥|[¥￥]/i, 'CNY'],
  [/港[币元幣]|HK\$/i, 'HKD'],
  [/新?台[币幣]|NT\$/i, 'TWD'],
  [/新加坡元|新币|(?<![a-z])SG?\$/i, 'SGD'],
  [/澳元|(?<![a-z])AU?\$/i, 'AUD'],
  [/加元|(?<![a-z])CA?\$/i, 'CAD'],
  [/美[元金]|(US)?\$/i, 'USD'],
  [/欧元|€/, 'EUR'],
  [/英镑|£/, 'GBP'],
];

/** The currency that a text names, and the text without it. */
export const splitCurrency = (text: string): { currency?: string; rest: string } => {
  for (const [word, currency] of currencyWords)
    if (word.test(text)) return { currency, rest: text.replace(word, '') };
  const code = /(?<![a-z])[a-z]{3}(?![a-z])/gi;
  const named = text.match(code)?.find((one) => isCurrency(one.toUpperCase()));
  return named ? { currency: named.toUpperCase(), rest: text.replace(named, '') } : { rest: text };
};

const scales: Record<string, number> = { 万: 1e4, 萬: 1e4, w: 1e4, 千: 1e3, k: 1e3 };

const numberIn = (text: string): number => {
  if (/^(\d+|\d{1,3}(,\d{2,4})*,\d{3,4})(\.\d+)?$/.test(text)) return Number(text.replaceAll(',', ''));
  // A decimal comma, as in 120.000,50.
  return /^(\d+|\d{1,3}(\.\d{3})+),\d\d?$/.test(text)
    ? Number(text.replaceAll('.', '').replace(',', '.'))
    : Number.NaN;
};

/** Undefined for anything that is not clearly one sum of zero or more. */
export const parseMoney = (given: string, unit: MoneyUnit): Money | undefined => {
  const { currency = unit.currency, rest } = splitCurrency(halfWidth(given));
  // A space may group thousands, but must not join two sums.
  if (/\d\s+(?!\d{3}(?!\d))\d|\d{4}\s+\d/.test(rest)) return undefined;
  const text = rest
    .replaceAll(/[\s'’]|^\+|整$|(\/|每)(年|year)$|\(含税\)/gi, '')
    .replace(/^(\d+)万(\d)千?(?=元?$)/, '$1.$2万');
  const [, digits = '', word = '', yuan] =
    /^([\d.,]+)([万萬千wk])?([元圆块])?$/.exec(text.toLowerCase()) ?? [];
  const scale = scales[word] ?? (yuan ? 1 : unit.scale);
  // 120.000 is 120 in China, and a thousand times that in Germany.
  if (scale === 1 && /^[1-9]\d{0,2}\.\d{3}$/.test(digits)) return undefined;
  const amount = Math.round(numberIn(digits) * scale * minorUnits(currency));
  return amount <= 1e13 ? { amount, currency } : undefined;
};
