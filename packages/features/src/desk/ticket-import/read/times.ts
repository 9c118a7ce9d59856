/** Reads the dates of ticket exports, which have more forms than `parseDateCell` accepts. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { type Message, msg } from '@perennial/messages/message';
import { parseDateCell } from '@perennial/tabular/date-cell';
import { type DateOrder, dateFault, instantText } from '@perennial/tabular/dates';

const chineseMonths = ['一', '二', '三', '四', '五', '六', '七', '八', '九', '十', '十一', '十二'];

const shortYear = /^(\d{1,2}([-/.])\d{1,2}\2)(\d\d)(?![\d/.-])/;

/** Jira writes `05/Jan/26 3:07 PM`, and in Chinese `05/一月/26 3:07 下午` or `05/1月/26 下午3:07`. */
const fromJira = (text: string): string =>
  text
    .replace(
      /^(\d{1,2})[-/ ]([一二三四五六七八九十]{1,2}|\d{1,2})月[-/ ](\d\d|\d{4})(?!\d)/,
      (_, day, month, year: string) =>
        [year.length === 2 ? fullYear(year) : year, chineseMonths.indexOf(month) + 1 || month, day].join('-'),
    )
    .replace(
      /^(\d{1,2}[-/ ][a-z]{3,9})\.?([-/ ])(\d\d)(?![\d:])/i,
      (_, date, mark, year: string) => `${date}${mark}${fullYear(year)}`,
    )
    .replace(/\s(\d{1,2}:[\d:]+)\s*([上下]午)$/, ' $2$1');

const fullYear = (year: string): string => `${Number(year) < 70 ? '20' : '19'}${year}`;

export type TimeOptions = {
  order: DateOrder | undefined /** Whether the user gave the order. */;
  stated: boolean;
  timeZone: string | undefined;
};

/** ISO 8601. Without a zone in the text or the options it has no offset, and the server uses the site's zone. */
export const readTime = (
  cell: string,
  { order, stated, timeZone }: TimeOptions,
): string | (Message & { code: string }) => {
  let text = fromJira(halfWidth(cell).replaceAll(/\s+/g, ' ').trim());
  if (shortYear.test(text)) {
    // In 26/01/05 the year may come first, so the file's other dates prove nothing.
    if (!stated) return { code: 'shortYear', ...msg('ticketImport.shortYear', { text: cell }) };
    text = text.replace(shortYear, (_, date, _mark, year: string) => `${date}${fullYear(year)}`);
  }
  const parsed = parseDateCell(text, order);
  if ('fault' in parsed) return dateFault(parsed.fault.code, cell).fault;
  const { date, time = '00:00:00', offset = '' } = parsed;
  return timeZone === undefined ? `${date}T${time}${offset}` : instantText(parsed, timeZone);
};
