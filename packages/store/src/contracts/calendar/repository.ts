import { storedSpec } from '@perennial/domain/contracts/calendar/coverage';
import type { CalendarLookup, StoredSpec } from '@perennial/domain/contracts/calendar/hours';
import type { Calendar } from '@perennial/domain/contracts/calendar/rules';
import type { CalendarFile } from '@perennial/domain/contracts/calendar/schema';
import type { Hours } from '@perennial/domain/contracts/sla/policy/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { canonicalize } from '../../core/canonicalize.ts';
import type { StoreContext } from '../../core/context.ts';
import { cachedById } from '../../core/lru-cache.ts';
import { calendarKey, newestCalendar, writeCalendar } from './write.ts';

export const calendarRepository = ({ rows, transact, now }: StoreContext) => {
  const specs = cachedById<StoredSpec>(500, async (ids) =>
    (await rows.calendars.find({ _id: { $in: ids } }).toArray()).map((r) => [r._id, storedSpec(r.calendar)]),
  );
  const newest = async (tenant: string, id: string) =>
    (await rows.calendars.find({ tenant, id }).sort({ version: -1, _id: -1 }).limit(1).toArray())[0];
  return {
    /**
     * A new version when anything differs from the last one; versions already there never change.
     * @throws DomainError `request.invalid` at `/reason` where it is not the first one and no reason is given.
     */
    put: (
      scope: Scope,
      given: Omit<Calendar, 'version'>,
      { file, reason }: { file?: CalendarFile; reason: string | undefined },
    ): Promise<Calendar> =>
      transact(async (session) => {
        const old = (await newestCalendar(rows, session, scope.tenant, given.id))?.calendar;
        if (old && canonicalize(old) === canonicalize({ ...given, version: old.version })) return old;
        const calendar: Calendar = { ...given, version: (old?.version ?? 0) + 1 };
        await writeCalendar(rows, session, scope, { calendar, reason, ...(file ? { file } : {}) }, now());
        return calendar;
      }),
    /** Without a version the newest. */
    async get({ tenant }: Scope, id: string, version?: number): Promise<Calendar | undefined> {
      if (version === undefined) return (await newest(tenant, id))?.calendar;
      return (await rows.calendars.findOne({ _id: calendarKey(tenant, id, version) }))?.calendar;
    },
    /** The file the newest version was applied from, where there was one. */
    async file({ tenant }: Scope, id: string): Promise<CalendarFile | undefined> {
      return (await newest(tenant, id))?.file;
    },
    /** The newest version of each. */
    async list({ tenant }: Scope): Promise<Calendar[]> {
      const all = await rows.calendars.find({ tenant }).sort({ id: 1, version: 1, _id: 1 }).toArray();
      return [...new Map(all.map((row) => [row.id, row.calendar])).values()];
    },
    /** Every vendor that has a calendar. */
    tenants: (): Promise<string[]> => rows.calendars.distinct('tenant'),
    /** The calendars these hours name, read once and kept: a version never changes. */
    async lookup(tenant: string, hours: Hours[]): Promise<CalendarLookup> {
      const wanted = hours.flatMap((h) =>
        h.kind === 'calendar' ? [calendarKey(tenant, h.id, h.version)] : [],
      );
      const held = await specs(wanted);
      return (id, version) => held.get(calendarKey(tenant, id, version));
    },
  };
};

export type CalendarRepository = ReturnType<typeof calendarRepository>;
