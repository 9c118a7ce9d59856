/** The words of holiday files: kinds of day, and the names of holidays in both languages. */
import { halfWidth } from '@perennial/domain/input/half-width';

const kinds = {
  'holiday': [
    'holiday',
    '假日',
    '节假日',
    '放假',
    '休',
    '法定节假日',
    '法定假日',
    '假期',
    '休息',
    '休息日',
    '休假',
    '放假调休',
    '调休放假',
    '公休',
    'public holiday',
    'day off',
    'off',
    'closed',
  ],
  'make-up': [
    'make-up',
    '调休',
    '补班',
    '调休上班',
    '上班',
    '班',
    '调班',
    '调休补班',
    '工作日',
    '调休工作日',
    '补班日',
    'workday',
    'working day',
    'make-up day',
    'make-up working day',
  ],
};

export type DayKind = keyof typeof kinds;

const normalizedWord = (word: string): string =>
  halfWidth(word)
    .toLowerCase()
    .replaceAll(/[\s_()-]/g, '');

export const kindOf = (word: string): DayKind | undefined =>
  (['holiday', 'make-up'] as const).find((kind) =>
    kinds[kind].some((one) => normalizedWord(one) === normalizedWord(word)),
  );

export const kindWords = 'holiday, 放假, 法定节假日, make-up, 补班, 调休上班';

const holidays: [en: string, zh: string][] = [
  ["New Year's Day", '元旦'],
  ['Spring Festival', '春节'],
  ['Qingming Festival', '清明节'],
  ['Labour Day', '劳动节'],
  ['Dragon Boat Festival', '端午节'],
  ['Mid-Autumn Festival', '中秋节'],
  ['National Day', '国庆节'],
];

const joined = (
  parts: string[],
  to: (part: string) => string | undefined,
  by: string,
): string | undefined => {
  const found = parts.map((part) => to(part.trim()));
  return found.every((one) => one !== undefined) ? found.join(by) : undefined;
};

type Names = { name: string; nameZh: string };

/** An unknown holiday keeps its written name in both languages. */
export const namesOf = (written: string): Names => {
  const en = joined(
    written.split('、'),
    (zh) => holidays.find((h) => [zh, `${zh}节`].includes(h[1]))?.[0],
    ' and ',
  );
  if (en) return { name: en, nameZh: written };
  const zh = joined(
    written.split(' and '),
    (name) => holidays.find((h) => h[0].toLowerCase() === name.toLowerCase())?.[1],
    '、',
  );
  return { name: written, nameZh: zh ?? written };
};

export const makeUpNames = (written: string): Names => {
  if (written === '') return { name: 'Make-up working day', nameZh: '调休上班' };
  const names = namesOf(written);
  return names.name === names.nameZh
    ? names
    : { name: `Make-up working day for ${names.name}`, nameZh: `${names.nameZh}调休上班` };
};
