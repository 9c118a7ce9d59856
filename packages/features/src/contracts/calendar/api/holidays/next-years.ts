/** Applies the days of a holiday file to the years that a vendor has. */
import type {
  HolidaySetName,
  HolidaySetYear,
  HolidaySource,
} from '@perennial/domain/contracts/calendar/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { invalid } from '@perennial/service-kit/problem';
import type { HolidayDay } from './days.ts';
import type { HolidayFile } from './read.ts';

export type HolidayImport = Pick<HolidayFile, 'year' | 'days'> & {
  set: HolidaySetName;
  source: HolidaySource;
  /** Without it the file replaces its year, unless that would drop most of the year's dates. */
  mode?: 'add' | 'replace' | undefined;
};

type Dates = Pick<HolidaySetYear, 'holidays' | 'makeUpDays'>;

const merged = (kept: Dates | undefined, days: readonly HolidayDay[]): Dates => {
  const given = new Set(days.map(({ date }) => date));
  const of = <T extends { date: string }>(kind: HolidayDay['kind'], old: readonly T[] = []) =>
    [
      ...old.filter(({ date }) => !given.has(date)),
      ...days.filter((day) => day.kind === kind).map(({ kind: _, ...day }) => day),
    ].sort((a, b) => (a.date < b.date ? -1 : 1));
  return { holidays: of('holiday', kept?.holidays), makeUpDays: of('make-up', kept?.makeUpDays) };
};

const keysOf = ({ holidays, makeUpDays }: Dates): string[] => [
  ...holidays.map(({ date }) => `holiday ${date}`),
  ...makeUpDays.map(({ date }) => `make-up ${date}`),
];

const refuseLoss = (old: HolidaySetYear, next: Dates): void => {
  const kept = new Set(keysOf(next));
  const all = keysOf(old);
  const dropped = all.filter((key) => !kept.has(key)).length;
  if (dropped * 2 <= all.length) return;
  const message = msg('holidays.dropsMost', { dropped, total: all.length, year: old.year });

  throw invalid([{ path: '', code: 'dropsMost', ...message }]);
};

/**
 * Returns the next version of each year that changes. Days at the end of the year before are added to that year, if it is known.
 * @throws DomainError `request.invalid` if a year would lose most of its dates, or have no holiday.
 */
export const nextYears = (
  known: readonly HolidaySetYear[],
  { set, source, mode, year: main, days }: HolidayImport,
): HolidaySetYear[] =>
  [main - 1, main].flatMap((year) => {
    const [old] = known.filter((one) => one.year === year).sort((a, b) => b.version - a.version);
    const given = days.filter(({ date }) => date.startsWith(`${year}-`));
    if (year !== main && (given.length === 0 || !old)) return [];
    const adds = mode === 'add' || year !== main;
    const next = merged(adds ? old : undefined, given);
    if (old && !adds && mode !== 'replace') refuseLoss(old, next);
    if (next.holidays.length === 0)
      throw invalid([
        {
          path: '',
          code: 'empty',
          ...msg('holidays.noneLeft', { year }),
        },
      ]);
    if (old && bodyHash(merged(old, [])) === bodyHash(next)) return [];
    return { set, year, version: (old?.version ?? 0) + 1, source: (adds && old?.source) || source, ...next };
  });
