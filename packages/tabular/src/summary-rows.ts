/** Recognises the rows that reports add to their data. */
import { halfWidth } from '@perennial/domain/input/half-width';

const totalLabel =
  /^(?:(?:grand |sub-?)?totals?|sum|summe|gesamt|count|[合总小共累]\s*计|汇总|总数|总人数|共(?=\s*\d))[\s:(]*(?:[\d.,]+\s*(?:[人条项个行天家]|rows?|records?|items?|people|days?)?(?:记录)?\)?)?$/i;
const amount =
  /^(?:[-/]+|共?\s*[-+(]?[¥￥$€]?\s*\d[\d.,' ]*\)?\s*(?:[%人条项个行天家元份]|万元?|rows?|records?|items?|people|days?)?)$/i;
const footnote =
  /^(?:#|\*|\/\/|(?:注|备注|注意|说明|制表人?|填表人?|审核人?|(?:数据)?来源|(?:导出|打印|制表|填表)(?:时间|日期|人)|notes?|source)\s*:|(?:generated|exported|printed|prepared)[ :]|page \d|第\s*\d+\s*页|end of |\(?\d+ (?:rows?|records?)\b)/i;

const filled = (cells: readonly (string | null)[]): string[] =>
  cells.flatMap((cell) => (cell?.trim() ? [halfWidth(cell).trim()] : []));

/** A label such as 合计 or Total, followed by nothing but numbers. A company named Total has other text in its row. */
export const isTotalRow = (cells: readonly (string | null)[]): boolean => {
  const first = cells.find((cell) => cell?.trim());
  return (
    totalLabel.test(halfWidth(first ?? '').trim()) &&
    filled(cells)
      .slice(1)
      .every((cell) => amount.test(cell))
  );
};

/** A comment or a signature line: `# note`, `制表人：…`, `Exported on …`. */
export const isFootnote = (cells: readonly string[]): boolean =>
  cells.every((cell) => cell === '' || footnote.test(halfWidth(cell)));
