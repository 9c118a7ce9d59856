/** What a heading says about a column of digits. */

import { isAmountName } from '@perennial/domain/delivery/migration/reconciliation/amount-names';
import { unitOfHeading, unitOfTitle } from '@perennial/tabular/read-cell';

export const isCodeColumn = (name: string): boolean =>
  /(?:码|(?<!序|行)号|电话|手机|邮编|code|phone|zip)$/i.test(name);

/** A report's total of such a column is an average, if anything. */
export const isRatioColumn = (name: string): boolean =>
  /价$|单价|价格|均|单位成本|率|比|%|price|rate\b|ratio\b|average|avg/i.test(name);

export const isAmountColumn = (name: string): boolean =>
  !isCodeColumn(name) &&
  !isRatioColumn(name) &&
  (isAmountName(name) || /额|量|数$|小计|费|款|成本|库存|cost/i.test(name));

const isQuantityColumn = (name: string): boolean =>
  /量|数$|库存$|账[龄期]|期限|[)）]|qty|quantity|count|days/i.test(name);

const isMoneyColumn = (name: string): boolean =>
  !isRatioColumn(name) && (isAmountName(name) || /额|费|款|成本|cost/i.test(name));

/** The power of ten of a column's unit, by its heading or else the title. `isMoney`: the unit certainly applies. */
export const unitOfColumn = (
  name: string,
  title: string,
): { power?: number | undefined; isMoney: boolean } => {
  const own = unitOfHeading(name);
  if (own) return { power: own.power, isMoney: true };
  const mayBeMoney = !isQuantityColumn(name) && (mayBeAmountColumn(name) || /价|price/i.test(name));
  return mayBeMoney ? { power: unitOfTitle(title).power, isMoney: isMoneyColumn(name) } : { isMoney: false };
};

/** Numbers under an unknown heading may be money, which must not be repeated for each row of a merged cell. */
export const mayBeAmountColumn = (name: string): boolean =>
  isAmountColumn(name) ||
  !(
    isCodeColumn(name) ||
    isRatioColumn(name) ||
    /[号期间年月日级类别位次]$|年度|月份|仓库|科目|部门|(物料|商品|产品|客户|供应商)$|(id|no|year|month|date|lot)$/i.test(
      name,
    )
  );
