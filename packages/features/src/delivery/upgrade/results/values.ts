/** The notations of one value. Numbers stay text, so that no digit is lost. */

const decimal = /^(-?)(0|[1-9]\d{0,40})?\.(\d{1,40})$/;
const dateTime = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[ T](\d\d?):(\d\d)(?::(\d\d)(\.\d{1,9})?)?)?$/;
const time = /^(\d\d:\d\d:\d\d)(\.\d{1,9})$/;

export const isNumberOrDate = (cell: string): boolean =>
  /^-?\d+$/.test(cell) || decimal.test(cell) || dateTime.test(cell);

export const isAbsent = (cell: string): boolean => cell === '' || cell === 'NULL';

const shortFraction = (fraction: string): string => fraction.replace(/\.?0*$/, '');

/** Without what export formats add: `.50` and `0.5` are equal, but `007` and `7` are not. */
export const canonical = (cell: string): string => {
  const text = cell.trimEnd();
  const number = decimal.exec(text);
  if (number) return `${number[1]}${number[2] ?? 0}${shortFraction(`.${number[3]}`)}`;
  const date = dateTime.exec(text);
  if (!date)
    return text.replace(time, (_, clock: string, fraction: string) => clock + shortFraction(fraction));
  const [year, month, day, ...clock] = date.slice(1, 7).map((part = '0') => part.padStart(2, '0'));
  return `${year}-${month}-${day} ${clock.join(':')}${shortFraction(date[7] ?? '')}`.replace(
    / 00:00:00$/,
    '',
  );
};

/** The number that Excel makes of pasted text such as `007` or `1E3`. */
export const asExcelNumber = (cell: string): string =>
  /^[+-]?\d{1,40}(\.\d{1,40})?(e[+-]?\d{1,2})?$/i.test(cell) ? String(Number(cell)) : cell;

/** Undoes a spreadsheet's regional formats. */
export const withoutLocale = (cell: string): string => {
  if (/^-?\d{1,3}(,\d{3})+(\.\d+)?$/.test(cell)) return cell.replaceAll(',', '');
  const [, first, second, year, clock = ''] = /^(\d\d?)[./](\d\d?)[./](\d{4})( .*)?$/.exec(cell) ?? [];
  if (!year) return cell.replace(/^(-?\d+),(\d+)$/, '$1.$2');
  return `${year}-${first}-${second}${clock}`;
};

/** For dates from `withoutLocale`, whose order of day and month is unknown. */
export const withSortedDate = (word: string): string =>
  /^\d{4}-\d\d-\d\d$/.test(word) ? word.split('-').sort().join('-') : word;
