/** Recognises the rows that reports add to their data. */
import { halfWidth } from '@perennial/domain/input/half-width';

const totalLabel =
  /^(?:(?:grand |sub-?)?totals?|sum|summe|gesamt|count|[合总小共累]\s*计|汇总|总数|总人数|共(?=\s*\d))[\s:(]*(?:[\d.,]+\s*(?:[人条项个行天家]|rows?|records?|items?|people|days?)?(?:记录)?\)?)?$/i;
const amount =
  /^(?:[-/]+|共?\s*[-+(]?[¥￥$€]?\s*\d[\d.,' ]*\)?\s*(?:[%人条项个行天家元份]|万元?|rows?|records?|items?|people|days?)?)$/i;
const footnote =
  /^(?:#|\*|\/\/|```|(?:注|备注|注意|说明|制表人?|填表人?|审核人?|(?:数据)?来源|(?:导出|打印|制表|填表)(?:时间|日期|人)|notes?|source)\s*:|(?:generated|exported|printed|prepared)[ :]|page \d|第\s*\d+\s*页|end of |\(?\d+ (?:rows?|records?)\b)/i;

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

/** Also with a remark in a column that is not read, or with 合计 after the numbers. No name is 合计, or ends as 华东区小计 does. */
export const isTotalIn = (cells: readonly string[], isRead: (column: number) => boolean): boolean => {
  if (isTotalRow(cells)) return true;
  const at = cells.findIndex((cell) => /^\s*[合总小]\s*计|[合总小]计\s*$/.test(cell));
  const label = cells[at]?.match(/[合总小]计\s*$/)?.[0] ?? cells[at];
  return label !== undefined && isTotalRow([label, ...cells.filter((_, i) => i !== at && isRead(i))]);
};

const section = /^[一二三四五六七八九十]+、/;

/** A comment, a signature line or a section's heading: `# note`, `制表人：…`, `一、华东区`. */
export const isFootnote = (cells: readonly string[]): boolean =>
  cells.every((cell) => cell === '' || footnote.test(halfWidth(cell)) || section.test(cell));

type Cells = readonly (string | null)[];

const totalWord = /[合总小共累]\s*计|汇总|\b(?:grand |sub-?)?totals?\b/i;
const spreadsheetError = /^#[A-Z/0]+[!?]?$|^a formula without/;
const normalized = (cell: string | null): string => halfWidth(cell ?? '').trim();
const isAmount = (text: string): boolean => amount.test(text) || spreadsheetError.test(text);

/**
 * Whether a row of a report is a total or subtotal, given the data row `above` it. A subtotal may repeat its group, as in
 * `成品仓 小计`. A row that is only `possible`, such as one without a label, must also add up.
 */
export const totalLikelihood = (cells: Cells, above: Cells): 'certain' | 'possible' | undefined => {
  if (isTotalRow(cells)) return 'certain';
  const at = cells.findIndex((cell) => cell !== null && totalWord.test(cell));
  if (at === -1)
    return !cells[0] && above[0] && filled(cells).every(isAmount) && !filled(above).every(isAmount)
      ? 'possible'
      : undefined;
  const [own, previous] = [cells.map(normalized), above.map(normalized)];
  const label = own[at] ?? '';
  const group = label
    .replace(totalWord, '')
    .replaceAll(/^[\s:()[\]【】*-]+|(?<![\s:()[\]【】*-])[\s:()[\]【】*-]+$/g, '');
  const isLabel = totalLabel.test(label) || /^(?:本[页月期]|总|)$/.test(group) || previous.includes(group);
  const addsNothing = own.every(
    (text, i) => i === at || text === '' || text === previous[i] || (i > at && isAmount(text)),
  );
  if (isLabel && addsNothing) return 'certain';
  // A name may begin with 合计, but hardly ends in it.
  const endsInTotal = /(?:[合总小]\s*计|汇总|total)[\s:)]*$/i.test(label);
  if (!(isLabel || endsInTotal)) return undefined;
  const hasGap = own.some((text, i) => text === '' && previous[i]);
  if (!hasGap && isLabel) return undefined;
  // In a narrow sheet, a total fills every cell. An English name may end in Total.
  if (!hasGap && /total/i.test(label)) return 'possible';
  const isBare = isLabel && own.every((text, i) => i === at || text === '' || isAmount(text));
  return addsNothing || isBare ? 'certain' : 'possible';
};

const signature =
  /^(?:制\s*[表单]|[审复]\s*核|审批|批准|记账|经办|操作|打印|盘点|[仓保库]管|(?:单位|财务|部门)?(?:负责|主管))[人员]?\s*(?::|$)/;

/** A line below a report, such as `制表人：张三`. Stricter than `isFootnote`: `*ST 医疗` and `Printed labels` can be data. */
export const isReportFooter = (cells: Cells): boolean => {
  const first = normalized(cells.find((cell) => cell?.trim()) ?? null);
  if (!footnote.test(first) && !signature.test(first)) return false;
  const rest = filled(cells).slice(1);
  if (rest.some((text) => /^-?[\d.,]+$/.test(text))) return false;
  if (/^[^#*/]+:|^制表人$/.test(first)) return true;
  return rest.length === 0 && /^(?:[#*] |\/\/|end of |[^#*].*\d|\d)/i.test(first);
};
