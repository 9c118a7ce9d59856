import { weekdays } from '@perennial/domain/contracts/calendar/rules';

const chineseDays = ['一', '二', '三', '四', '五', '六', '日天'];
const englishDays = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];

const indexOfDay = (name: string): number => {
  const numeral = /^(?:周|星期)(.)$/.exec(name)?.[1];
  return numeral
    ? chineseDays.findIndex((numerals) => numerals.includes(numeral))
    : englishDays.findIndex((day) => name.length >= 3 && day.startsWith(name));
};

/** An unknown name is returned as it is, for the schema to reject. */
const daysIn = (text: string): string[] => {
  if (/^(daily|每天|每日)$/.test(text)) return [...weekdays];
  const [first = -1, last = first, ...more] = text.replace(/^每/, '').split('-').map(indexOfDay);
  if (first < 0 || last < 0 || more.length > 0) return [text];
  return [...weekdays, ...weekdays].slice(first, (last < first ? last + 7 : last) + 1);
};

/** Reads `sat 22:00-04:00`, `mon-fri,sun 1:00-5:00`, `周六、周日 22:00-04:00` or `daily 00:00-24:00`, without validating it. */
export const parseWindow = (text: string): { days: string[]; from: string; to: string } => {
  const plain = text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/\s*[-–—~至到]\s*/g, '-');
  const [, days = '', from = '', to = ''] = /^(\D+)([\d:]+)-([\d:]+)$/.exec(plain) ?? [];
  return {
    days: [
      ...new Set(
        days
          .trim()
          .split(/[\s,、]+/)
          .flatMap(daysIn),
      ),
    ],
    from: from.padStart(5, '0'),
    to: to.padStart(5, '0'),
  };
};
