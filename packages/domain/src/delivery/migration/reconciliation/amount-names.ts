/** Guesses from a column's name whether its total means something to an accountant. */
import { wordsOf } from '../draft/meaning.ts';
import type { ColumnInfo } from '../schema-info/rules.ts';

const amount =
  /qty|quantity|amount|amt\b|balance|total|\bf?owed|debit|credit|receivable|payable|paid\b|money|freight|stock$|on ?hand|\b(sl|je|ye)\b|数量|金额|余额|税额|总额|合计|应收|应付|预收|预付|欠款|结存|库存量?$|现存|借方|贷方|原值|净值|[费款金]$/;

const notAdditive =
  /(?<!(total|all) ?)price|rate|ratio|percent|factor|\bper\b|^(f )?(is|has)\b|是否|limit|discount|(\b|^f)(id|no|code|type|date|time|flag|min|max)\b|单价|价格|率|上限|下限|额度|编码|编号|代码|日期|科目|单位$/;

const spaced = (name: string): string => wordsOf(name).join(' ');

/** Such as a price, a rate or a code. */
export const isNotAdditive = (name: string): boolean => notAdditive.test(spaced(name));

export const isAmountName = (name: string): boolean => amount.test(spaced(name)) && !isNotAdditive(name);

export const isNumeric = ({ kind }: Pick<ColumnInfo, 'kind'>): boolean =>
  ['integer', 'decimal', 'float'].includes(kind);

export const isFractional = ({ kind, scale }: ColumnInfo): boolean =>
  kind === 'float' || (kind === 'decimal' && scale !== 0);
