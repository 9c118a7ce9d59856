/** The date in a cell, however it was typed or formatted. */
import { codeText } from './cell-text.ts';
import { type DateFault, type DateOrder, type DateTime, dateFault, parseDateTime } from './dates.ts';
import { roundedDateText } from './workbook/cell.ts';

/** 二〇二六年三月十五日 becomes 2026年3月15日. */
export const inDigits = (text: string): string =>
  text
    .replaceAll(/([二三])?十([一二三四五六七八九])?/g, (_, tens = '一', ones = '〇') => tens + ones)
    .replaceAll(/[零○]/g, '〇')
    .replaceAll(/(?<!星期|周)[〇一二三四五六七八九]/g, (digit) => `${'〇一二三四五六七八九'.indexOf(digit)}`);

/** As `parseDateTime`, and also Chinese numerals and the serial number that Excel shows once a date has lost its format. */
export const parseDateCell = (given: string, order?: DateOrder): DateTime | DateFault => {
  const text = inDigits(codeText(given));
  const isSerial = /^[3-6]\d{4}(\.\d+)?$/.test(text);
  const parsed = parseDateTime(isSerial ? roundedDateText({ kind: 'date', value: text }) : text, order);
  return 'fault' in parsed ? dateFault(parsed.fault.code, given) : parsed;
};
