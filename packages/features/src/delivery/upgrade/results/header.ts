/** Tells column headers from data. Management Studio saves none by default, so a first row is data unless shown otherwise. */
import type { Row } from './table.ts';
import { isAbsent, isNumberOrDate } from './values.ts';

const unnamed = /^[(（](no column name|无列名)[)）]$/i;
const usualName =
  /\b(f?(id|qty|number|name|amount|date)|quantity|count|cnt|sum|total|balance|price|code|lot|batch|item|sku)\b|数量|金额|余额|单价|编码|编号|批号|名称|日期|行数|库存/i;

const isUsualName = (cell: string): boolean =>
  unnamed.test(cell) || (!/[\d-]/.test(cell) && usualName.test(cell.replace(/_|(?<=[a-z])(?=[A-Z])/g, ' ')));

export const couldBeHeader = (row: Row): boolean =>
  row.every((cell) => cell.trim() !== 'NULL' && !isNumberOrDate(cell.trim()));

/** A column of numbers or dates cannot hold a word. A column of codes can, so the word must also be a usual column name. */
export const isHeader = (first: Row, rest: readonly Row[]): boolean => {
  if (!couldBeHeader(first)) return false;
  const names = first.map((cell) => cell.trim());
  if (rest.length === 0) return names.length > 1 && names.every(isUsualName);
  const regular = rest.filter((row) => row.length === names.length);
  const aboveNumbers = names.filter((name, i) => {
    const values = regular.map((row) => row[i]?.trim() ?? '').filter((cell) => !isAbsent(cell));
    return name !== '' && values.length > 0 && values.every(isNumberOrDate);
  });
  return aboveNumbers.some(isUsualName) || (aboveNumbers.length > 0 && names.filter(isUsualName).length > 1);
};

const headerText = (row: Row): string =>
  JSON.stringify(row.map((cell) => cell.trim().replace(unnamed, '').toLowerCase()));

export const sameHeader = (one: Row, other: Row): boolean => headerText(one) === headerText(other);
