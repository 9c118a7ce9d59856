/** Applies a calendar: a new version, the contracts that follow it, and the run that moves their open tickets. */
import { changedDates } from '@perennial/domain/contracts/calendar/changed-dates';
import { chinaYears } from '@perennial/domain/contracts/calendar/china/index';
import { calendarOf } from '@perennial/domain/contracts/calendar/holiday-set/resolve';
import type { Calendar, HolidaySetYear } from '@perennial/domain/contracts/calendar/rules';
import type { CalendarFile } from '@perennial/domain/contracts/calendar/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { bodyHash } from '@perennial/service-kit/idempotency';
import type { RunTarget } from '@perennial/store/platform/run/port';
import type { Store } from '../../../store.ts';
import { type AmendStore, newRun, untilWritten } from '../../sla/actions/new-run.ts';
import { calendarVersions } from '../../sla/actions/pinning.ts';
import { type Repinned, repin } from '../../sla/actions/repin.ts';
import { targetsOf } from '../../sla/actions/targets.ts';

export type CalendarStore = AmendStore & Pick<Store, 'holidays'>;

/**
 * The tenant's imported notices, and the shipped ones for all other years. An import always wins, even one that was
 * made before its year was shipped and so has the same version number.
 */
export const knownYears = async (
  { holidays }: Pick<Store, 'holidays'>,
  scope: Scope,
  set: HolidaySetYear['set'],
): Promise<HolidaySetYear[]> => {
  const imported = await holidays.list(scope, set);
  const shipped = chinaYears.filter(
    (one) => one.set === set && !imported.some(({ year }) => year === one.year),
  );
  return [...shipped, ...imported];
};

export type CalendarPlan = {
  calendar: Calendar;
  isNew: boolean;
  contracts: Repinned[];
  items: RunTarget[];
  /** Absent for a calendar's first version. */
  dates?: ReturnType<typeof changedDates>;
};

/** What the file and the new versions of holiday years would change. Stores nothing. */
export const planCalendar = async (
  store: CalendarStore,
  scope: Scope,
  file: CalendarFile,
  { holidays = [], now }: { holidays?: readonly HolidaySetYear[]; now: number },
): Promise<CalendarPlan> => {
  const known = await Promise.all(file.holidaySets.map(({ set }) => knownYears(store, scope, set)));
  const old = await store.calendars.get(scope, file.id);
  const next = calendarOf(file, old?.version ?? 1, [...known.flat(), ...holidays]);
  const isNew = old === undefined || bodyHash(old) !== bodyHash(next);
  const calendar = old && isNew ? { ...next, version: old.version + 1 } : next;
  // Also where the calendar is there already: a contract may have been left behind by a change that never finished.
  const versionOf = await calendarVersions(store, scope, calendar);
  const contracts = await repin(store, scope, versionOf, now);
  const items = await targetsOf(store, scope.tenant, {
    contracts: contracts.map(({ contract }) => contract),
    proposed: contracts,
    coming: calendar,
    now,
  });
  return { calendar, isNew, contracts, items, ...(old && { dates: changedDates(old.spec, calendar.spec) }) };
};

export type AppliedCalendar = CalendarPlan & { run?: { id: string; total: number } };

export type CalendarChange = {
  file: CalendarFile;
  /** The holiday years that change. Called at each attempt, because another import may have taken their version. */
  years?: () => Promise<HolidaySetYear[]>;
  reason: string | undefined;
  now: number;
};

export const amendCalendar = (
  store: CalendarStore,
  scope: Scope,
  { file, years, reason, now }: CalendarChange,
): Promise<AppliedCalendar> =>
  untilWritten(async () => {
    const holidays = (await years?.()) ?? [];
    const plan = await planCalendar(store, scope, file, { now, holidays });
    const { calendar, isNew, contracts, items } = plan;
    if (!isNew && holidays.length === 0 && contracts.length === 0) return plan;
    const run =
      contracts.length === 0
        ? undefined
        : newRun({
            reason: 'calendar-changed',
            source: `calendar/${calendar.id}`,
            contracts: contracts.map((c) => c.contract),
            timeZone: calendar.spec.tz,
            effectiveFrom: now,
            items,
          });
    const written = await store.runs.amend(scope, {
      holidays,
      ...(isNew ? { calendar: { calendar, file } } : {}),
      contracts,
      ...(run ? { run } : {}),
      reason,
    });
    if (!written) return 'outpaced';
    return { ...plan, ...(run ? { run: { id: run.id, total: items.length } } : {}) };
  });
