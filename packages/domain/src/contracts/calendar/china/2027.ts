import type { HolidaySetYear } from '../rules.ts';
import { holiday, makeUpFor } from './days.ts';

export const china2027: HolidaySetYear = {
  set: 'cn',
  year: 2027,
  version: 1,
  source: {
    title: '国务院办公厅关于2027年部分节假日安排的通知',
    issuer: '国务院办公厅',
    date: '2026-11-05',
    number: '国办发明电〔2026〕10号',
    note: 'Taken from three public transcriptions that agree; not checked against the original notice.',
  },
  holidays: [
    ...holiday("New Year's Day", '元旦', '2027-01-01', '2027-01-03'),
    ...holiday('Spring Festival', '春节', '2027-02-05', '2027-02-13'),
    ...holiday('Qingming Festival', '清明节', '2027-04-03', '2027-04-05'),
    ...holiday('Labour Day', '劳动节', '2027-05-01', '2027-05-05'),
    ...holiday('Dragon Boat Festival', '端午节', '2027-06-09', '2027-06-09'),
    ...holiday('Mid-Autumn Festival', '中秋节', '2027-09-15', '2027-09-15'),
    ...holiday('National Day', '国庆节', '2027-10-01', '2027-10-07'),
  ],
  makeUpDays: [
    ...makeUpFor('Spring Festival', '春节', '2027-01-31', '2027-02-14'),
    ...makeUpFor('Labour Day', '劳动节', '2027-05-08'),
    ...makeUpFor('National Day', '国庆节', '2027-09-26', '2027-10-09'),
  ],
};
