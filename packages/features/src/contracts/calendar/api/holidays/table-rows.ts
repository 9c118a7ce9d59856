/** Holidays in CSV or Excel: a row for each day or range, or a row for each festival with its days off and its make-up days. */

import { msg } from '@perennial/messages/message';
import { placed, TableError } from '@perennial/tabular/error';
import { readTable } from '@perennial/tabular/read-table';
import type { HolidayRows } from './rows.ts';

const headings = {
  date: ['日期', 'dates', '日期范围', '起止日期', '开始日期', '起始日期', 'from', 'start', 'start date'],
  end: ['结束日期', '截止日期', 'to', 'until', 'end date'],
  kind: ['类型', 'type', '类别', '日期类型', '性质', '安排'],
  name: [
    '名称',
    '节日',
    '假日名称',
    '节日名称',
    '节假日',
    '节假日名称',
    '假期名称',
    'holiday',
    'holiday name',
  ],
  daysOff: ['放假日期', '放假时间', '放假安排'],
  makeUpDays: ['调休上班', '补班日期', '上班日期', '调休上班日期', '调休上班时间', '补班'],
};

const nothing = /^(|无|none|[-—–/]+)$/i;

export const tableRows = async (
  bytes: Uint8Array,
  options: { encoding?: string | undefined; sheet?: string | undefined },
): Promise<HolidayRows> => {
  const dateColumns = ['date', 'end', 'daysOff', 'makeUpDays'] as const;
  const { header, rows, notes, placeOf } = await readTable(bytes, {
    ...options,
    headings,
    dateColumns,
    maxRows: 1_000,
  });
  const isByFestival = header.columns.includes('daysOff') && !header.columns.includes('kind');
  const hasDates = header.columns.includes('date') || header.columns.includes('daysOff');
  const missing = [
    !hasDates && 'date',
    !isByFestival && !header.columns.includes('kind') && 'kind',
    !header.columns.includes('name') && 'name',
  ].find(Boolean);
  if (missing) {
    const message = msg('holidays.missingColumn', { column: missing });
    throw new TableError('header', placed(placeOf(missing), message), header.line);
  }
  const placesFor = (date: string) => ({ date: placeOf(date), kind: placeOf('kind'), name: placeOf('name') });
  return {
    rows: rows.flatMap(
      ({ line, values: { date, end, daysOff, makeUpDays = '', kind = 'holiday', name = '' } }) => {
        const startColumn = daysOff || !header.columns.includes('date') ? 'daysOff' : 'date';
        const row = { path: `/line/${line}`, name, places: placesFor(startColumn) };
        const start = daysOff || date || '';
        const works = !nothing.test(makeUpDays);
        return [
          ...(start === '' && works ? [] : [{ ...row, kind, dates: end ? `${start}~${end}` : start }]),
          ...(works ? [{ ...row, kind: 'make-up', dates: makeUpDays, places: placesFor('makeUpDays') }] : []),
        ];
      },
    ),
    errors: [],
    ignored: notes,
  };
};
