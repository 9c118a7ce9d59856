/** What a heading says about a column of digits. */
import { type Amount, parseAmount } from '@perennial/domain/migration/value/amount';

export const isCodeColumn = (name: string): boolean =>
  /(?:码|(?<!序|行)号|电话|手机|邮编|code|phone|zip)$/i.test(name);

/** A report's total of such a column is an average, if anything. */
export const isRatioColumn = (name: string): boolean =>
  /价$|单价|价格|均|单位成本|率|比|%|price|rate\b|ratio\b|average|avg/i.test(name);

export const isAmountColumn = (name: string): boolean =>
  !isCodeColumn(name) &&
  !isRatioColumn(name) &&
  /额|量|数$|[合总小]计|费|款|成本|应[收付]|[借贷]方|[库结]存|amount|amt|total|qty|quantity|balance|cost|freight/i.test(
    name,
  );

/** Also reads `¥1,200.50`, as a report prints it. */
export const printedAmount = (text: string): Amount | undefined => {
  const bare = text.trim().replace(/^(-?)[¥￥$]\s*/, '$1');
  return parseAmount(/^-?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/.test(bare) ? bare.replaceAll(',', '') : bare);
};
