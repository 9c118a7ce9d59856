import { readFileSync } from 'node:fs';
import { china2027 } from '@perennial/domain/contracts/calendar/china/2027';
import { checkHolidaySet } from '@perennial/domain/contracts/calendar/holiday-set/testing/check';
import type { DomainError } from '@perennial/domain/errors';
import { describe, expect, test } from 'vitest';
import { nextYears } from './next-years.ts';
import { type ReadOptions, readHolidayFile } from './read.ts';

type Options = Partial<ReadOptions>;

const read = (file: string | Uint8Array, options: Options = {}) =>
  readHolidayFile(typeof file === 'string' ? Buffer.from(file) : file, {
    timeZone: 'Asia/Shanghai',
    ...options,
  });
const daysIn = async (file: string | Uint8Array, options?: Options) =>
  (await read(file, options)).days.map(({ date, nameZh }) => `${date} ${nameZh}`).sort();
const faults = (file: string | Uint8Array, options?: Options) =>
  read(file, options).then(
    () => [],
    (e: DomainError) => (e.details.errors ?? []).map((one) => `${one.path} ${one.code}: ${one.message}`),
  );

const csv = `date,kind,name
2027-01-02,holiday,元旦
2027-01-01,holiday,元旦
2027-02-14,make-up,春节
`;
const clean = ['2027-01-01 元旦', '2027-01-02 元旦', '2027-02-14 春节调休上班'];
const ranged = (dates: string) => `日期,类型,名称\n${dates},法定节假日,元旦\n2027/2/14,补班,春节\n`;

const feed = (...events: string[]) =>
  [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    ...events.flatMap((one) => ['BEGIN:VEVENT', ...one.split('|'), 'END:VEVENT']),
    'END:VCALENDAR',
    '',
  ].join('\r\n');
const days = (from: string, to?: string) =>
  `DTSTART;VALUE=DATE:${from}${to ? `|DTEND;VALUE=DATE:${to}` : ''}`;
const newYear = days('20270101', '20270103');
const sunday = days('20270214');

describe('the same days are read', () => {
  test.each<[string, string | Uint8Array, Options?]>([
    ['from CSV', csv],
    ['with a byte order mark and Windows line ends', `\uFEFF${csv.replaceAll('\n', '\r\n')}`],
    ['in UTF-16', Buffer.from(`\uFEFF${csv.replaceAll(',', '\t')}`, 'utf16le')],
    [
      'with a title, more columns and a total',
      '2027年放假安排\n序号,类型,名称,日期,备注\n1,放假,元旦,2027/1/1,\n2,假日,元旦,2027年1月2日,x\n3,调休,春节,２０２７－２－１４,\n合计,,,3,\n',
    ],
    [
      'with English names',
      "Date,Type,Name\n2027-01-01,Holiday,New Year's Day\n2027-01-02,DAY OFF,New Year's Day\n2027-02-14,Make Up,Spring Festival\n",
    ],
    [
      'with day and month in the order that the file proves',
      'date,kind,name\n01/01/2027,休,元旦\n02/01/2027,休,元旦\n14/02/2027,班,春节\n',
    ],
    ...[
      '2027-01-01~2027-01-02',
      '2027-01-01 - 2027-01-02',
      '2027-01-01-2027-01-02',
      '2027/1/1-1/2',
      '2027/1/1～2027/1/2',
      '2027-01-01 to 2027-01-02',
      '2027-01-01..2027-01-02',
      '2027年1月1日至2日',
      '1月1日（周五）至1月2日（周六）',
      '2027/1/1、1/2',
    ].map((dates): [string, string] => [`from the range ${dates}`, ranged(dates)]),
    [
      'with start and end columns',
      '名称,开始日期,结束日期,类型\n元旦,2027/1/1,2027/1/2,放假\n春节,2027/2/14,,上班\n',
    ],
    [
      'with a row for each festival',
      '节日,放假日期,调休上班,天数\n元旦,1月1日至2日,无,2\n春节,,2月14日,\n',
      { year: 2027 },
    ],
    [
      'from JSON',
      JSON.stringify([
        { date: '2027-01-01~2027-01-02', kind: '假日', name: '元旦' },
        { date: '2027-02-14', kind: '调休', name: '春节' },
      ]),
    ],
    [
      'from holiday-cn',
      JSON.stringify({
        $schema: 'schema.json',
        $id: '2027.json',
        year: 2027,
        papers: [],
        days: clean.map((day) => ({
          name: day.slice(11, 13),
          date: day.slice(0, 10),
          isOffDay: day.endsWith('元旦'),
        })),
      }),
    ],
    [
      "from Apple's feed",
      feed(
        `${newYear}|SUMMARY;LANGUAGE=zh_CN:元旦（休）|X-APPLE-SPECIAL-DAY:WORK-HOLIDAY`,
        `${sunday}|SUMMARY:春节（班）|X-APPLE-SPECIAL-DAY:ALTERNATE-WORKDAY`,
        `${days('20240923')}|SUMMARY:秋分|RRULE:FREQ=YEARLY;COUNT=6`,
      ),
    ],
    [
      'from a feed with a day in each event',
      feed(
        `${days('20270101')}|SUMMARY:元旦 假期 第1天/共2天`,
        `${days('20270102')}|SUMMARY:元旦 假期 第2天/共2天`,
        'DTSTART:20270214T090000|DTEND:20270214T180000|SUMMARY:春节 补班 第1天/共1天',
      ),
    ],
    [
      'from a feed that names the holiday in brackets',
      feed(`${newYear}|SUMMARY:元旦假期`, `${sunday}|SUMMARY:上班(补春节假期)`),
    ],
    [
      'from a feed with marks in front',
      feed(
        `${newYear}|SUMMARY:【休】元旦`,
        `${sunday}|SUMMARY:班 春节`,
        `${days('20270312')}|SUMMARY:植树节`,
      ),
    ],
    [
      'from a feed with categories',
      feed(`${newYear}|SUMMARY:元旦|CATEGORIES:假期`, `${sunday}|SUMMARY:春节调休|CATEGORIES:上班`),
    ],
    [
      "from Google's feed, for one of its years",
      feed(
        `${newYear}|SUMMARY:New Year's Day|DESCRIPTION:Public holiday`,
        `${days('20280101')}|SUMMARY:New Year's Day`,
        `${days('20270312')}|SUMMARY:Arbor Day|DESCRIPTION:Observance\\nTo hide`,
        `${sunday}|SUMMARY:春节 补班|DESCRIPTION:Observance`,
      ),
      { year: 2027 },
    ],
    [
      "from Outlook's events between midnights",
      feed(
        'DTSTART;TZID="China Standard Time":20270101T000000|DTEND;TZID="China Standard Time":20270102T000000|SUMMARY:元旦',
        'DTSTART:20270101T160000Z|DTEND:20270102T160000Z|SUMMARY:元旦',
        `${sunday}|SUMMARY:春节补班`,
        'DTSTART:20270105T010000Z|DTEND:20270105T020000Z|SUMMARY:例会',
        `${days('20270106')}|SUMMARY:年会|STATUS:CANCELLED`,
      ),
    ],
    [
      'from repeating events, with their exceptions',
      feed(
        `UID:a|${days('20200101')}|SUMMARY:元旦|RRULE:FREQ=YEARLY`,
        `UID:b|${days('20200103')}|SUMMARY:元旦|RRULE:FREQ=YEARLY`,
        `UID:b|RECURRENCE-ID;VALUE=DATE:20270103|${days('20270102')}|SUMMARY:元旦`,
        `UID:c|${days('20200104')}|SUMMARY:x|RRULE:FREQ=YEARLY|EXDATE;VALUE=DATE:20270104`,
        `${sunday}|SUMMARY:春节调休上班 (09:00-18:00)`,
      ),
    ],
  ])('%s', async (_, file, options) => {
    expect(await daysIn(file, options)).toEqual(clean);
  });
});

test('what is ignored is named', async () => {
  const ignored = async (file: string) => (await read(file)).ignored.map(({ message }) => message);
  expect(await ignored('date,kind,name,备注\n2027-01-01,holiday,元旦,x\n')).toEqual([
    expect.stringContaining('备注'),
  ]);
  expect(await ignored(feed(`${newYear}|SUMMARY:元旦（休）`, `${sunday}|SUMMARY:情人节`))).toEqual([
    expect.stringContaining('情人节'),
  ]);
});

test('two festivals in one name have both names, an unknown one keeps its own, a make-up day needs none', async () => {
  const file =
    'date,kind,name\n2027-10-01,holiday,国庆节、中秋节\n2027-10-02,holiday,Founders\n2027-10-09,make-up,\n';
  expect((await read(file)).days).toMatchObject([
    { name: 'National Day and Mid-Autumn Festival', nameZh: '国庆节、中秋节' },
    { name: 'Founders', nameZh: 'Founders' },
    { name: 'Make-up working day', nameZh: '调休上班' },
  ]);
});

describe('a file is refused with the line and the cause', () => {
  test.each<[string, string | Uint8Array, RegExp, Options?]>([
    [
      'a date of another year',
      `${csv}2028-01-01,holiday,元旦\n`,
      /\/line\/5\/date year: Line 5: date: 2028-01-01 is not in 2027\./,
    ],
    [
      'another year than the one asked for',
      '{"year": 2027, "days": []}',
      /\/year year: The file is for 2027, not for 2028\./,
      { year: 2028 },
    ],
    [
      'a date given twice',
      `${csv}2027-01-01,holiday,元旦\n`,
      /\/line\/5\/date duplicate: Line 5: date: 2027-01-01 already appears at \/line\/3\./,
    ],
    [
      'a day both off and worked',
      `${csv}2027-1-2,调休,元旦\n`,
      /\/line\/5\/date duplicate: Line 5: date: 2027-01-02 already appears at \/line\/2\./,
    ],
    ['a make-up day on a Wednesday', `${csv}2027/2/10,调休,春节\n`, /^\/line\/5\/date weekday: .*放假/],
    ['the same in iCalendar', feed(`${days('20270210')}|SUMMARY:春节（班）`), /^\/line\/3\/date weekday/],
    [
      'an unknown kind',
      `${csv}2027-05-01,half,劳动节\n`,
      /\/line\/5\/kind kind: Line 5: kind: "half" is not a kind of day\./,
    ],
    [
      'a date that does not exist',
      `${csv}2027-02-29,holiday,春节\n`,
      /\/line\/5\/date date: Line 5: date: "2027-02-29" is not a valid date\./,
    ],
    ['half a day', `${csv}2027-05-04 13:00,holiday,青年节\n`, /whole days/],
    ['a range that ends before it starts', ranged('2027/1/3~2027/1/1'), /must end after/],
    ['dates without a year', 'date,kind,name\n1月1日,放假,元旦\n', /--year/],
    ['day and month in either order', 'date,kind,name\n05/04/2027,放假,清明节\n', /--date-order/],
    [
      'a holiday without a name',
      `${csv}2027-05-01,holiday,\n`,
      /\/line\/5\/name missing: Line 5: name: Give the name of the holiday, in at most 100 characters\./,
    ],
    ['too many values', `${csv}2027-05-01,holiday,劳动节,3\n`, /^\/line\/5 /],
    ['no column for the kind', 'date,name,备注\n2027-02-14,春节,补班\n', /^\/line\/1 header: .*`kind`/],
    ['a column given twice', 'date,kind,name,日期\n', /^\/line\/1 /],
    ['an empty file', '\n', / empty: /],
    [
      'an unknown encoding',
      Buffer.from('date,kind,name\n2027-01-01,holiday,Fête de Noël\n', 'latin1'),
      /--encoding/,
    ],
    ['malformed JSON', '{"days": [', / syntax: /],
    ['JSON without days', '{"year": 2027}', /^\/days missing/],
    [
      'a year that holiday-cn has no notice for yet',
      '{"year": 2028, "papers": [], "days": []}',
      /no holidays in 2028/,
    ],
    ['a day in JSON without its kind', '[{"date": "2027-01-01", "name": "元旦"}]', /^\/0\/kind missing/],
    [
      'a feed of several years',
      feed(`${newYear}|SUMMARY:元旦`, `${days('20280101')}|SUMMARY:元旦`),
      /2027, 2028.*--year/,
    ],
    ['a feed without events', feed(), / empty: /],
    ['a feed that is cut off', feed(`${newYear}|SUMMARY:元旦`).slice(0, -30), /not valid iCalendar/],
    ['an event with a malformed date', feed('DTSTART;VALUE=DATE:soon|SUMMARY:元旦'), /not valid iCalendar/],
    [
      'an event on a date that does not exist',
      feed(`${days('20270230')}|SUMMARY:元旦`),
      /^\/line\/3 icalendar: .*DTSTART/,
    ],
    [
      'a rule that no date satisfies',
      feed(`${newYear}|SUMMARY:x|RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30`),
      /not supported/,
      { year: 2027 },
    ],
  ])('%s', async (_, file, expected, options) => {
    expect(await faults(file, options)).toContainEqual(expect.stringMatching(expected));
  });

  test('all errors come at once', async () => {
    const json = JSON.stringify([
      7,
      { date: '2027-13-01', kind: 'x' },
      { date: '2027-01-01', kind: 'holiday' },
    ]);
    expect((await faults(json)).map((line) => line.split(' ')[0])).toEqual([
      '/0',
      '/1/date',
      '/1/kind',
      '/2/name',
    ]);
  });
});

describe('the next version of a year', () => {
  const { source } = china2027;
  const next = async (file: string, mode?: 'add' | 'replace', known = [china2027]) =>
    nextYears(known, { ...(await read(file)), set: 'cn', source, mode });
  const example = readFileSync(
    new URL('../../../../../../cli/examples/holidays-2027.csv', import.meta.url),
    'utf8',
  );
  const party = 'date,kind,name\n2027-12-31,holiday,Party\n';

  test('the example notice is the shipped year, so importing it changes nothing', async () => {
    const [year] = await next(example, undefined, []);
    expect(checkHolidaySet(year)).toEqual({ set: china2027 });
    expect(await next(example)).toEqual([]);
  });

  test('a correction replaces the year', async () => {
    const [year] = await next(example.replace('2027-01-03', '2027-01-04'));
    expect(year).toMatchObject({
      version: 2,
      holidays: { 2: { date: '2027-01-04' }, length: china2027.holidays.length },
    });
  });

  test('a file that drops most dates is refused, unless it adds or replaces', async () => {
    await expect(next(party)).rejects.toThrow(/--add.*--replace/);
    expect(await next(party, 'add')).toMatchObject([
      { holidays: { length: china2027.holidays.length + 1 }, makeUpDays: china2027.makeUpDays },
    ]);
    expect(await next(party, 'replace')).toMatchObject([
      { holidays: [{ date: '2027-12-31' }], makeUpDays: [] },
    ]);
  });

  test('an added day changes its kind, but a year keeps a holiday', async () => {
    const worked = 'date,kind,name\n2027-01-02,make-up,\n';
    const [year] = await next(worked, 'add');
    expect(year?.holidays.map(({ date }) => date)).not.toContain('2027-01-02');
    expect(year?.makeUpDays[0]?.date).toBe('2027-01-02');
    await expect(next(worked, 'replace')).rejects.toThrow('no holidays');
  });

  test('a New Year holiday that begins in December is added to the year before', async () => {
    expect(await next('date,kind,name\n2027年12月31日至1月2日,放假,元旦\n')).toMatchObject([
      { year: 2027, version: 2, holidays: { length: china2027.holidays.length + 1 } },
      { year: 2028, version: 1, holidays: [{ date: '2028-01-01' }, { date: '2028-01-02' }] },
    ]);
  });
});
