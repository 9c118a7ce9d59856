/** Adds the holiday years that a new release ships to existing calendars, and moves open tickets as an import would. */
import { chinaYears } from '@perennial/domain/contracts/calendar/china/index';
import type { Calendar } from '@perennial/domain/contracts/calendar/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { amendCalendar } from './amend-calendar.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now' | 'logger'>;

/** Shipped years of the sets that the calendar follows but does not have yet. */
const newYears = ({ sources }: Calendar): number[] =>
  chinaYears
    .filter(({ set, year }) => {
      const own = sources.filter((source) => source.set === set);
      return own.length > 0 && !own.some((source) => source.year === year);
    })
    .map(({ year }) => year);

const updateCalendar = async (
  { store, now, logger }: Deps,
  scope: Scope,
  calendar: Calendar,
): Promise<void> => {
  const years = newYears(calendar);
  const file = years.length > 0 ? await store.calendars.file(scope, calendar.id) : undefined;
  if (!file) return;
  const reason = `Public holidays of ${years.join(', ')} added by a Perennial update`;
  const { isNew, run } = await amendCalendar(store, scope, { file, reason, now: now() });
  if (isNew)
    logger.info(
      { tenant: scope.tenant, calendar: calendar.id, years, run: run?.id },
      'added shipped holidays',
    );
};

/** Idempotent, also when several processes run it at once. One calendar's failure does not block the others. */
export const addShippedHolidays = async (deps: Deps): Promise<void> => {
  for (const tenant of await deps.store.calendars.tenants()) {
    const scope: Scope = { tenant, actor: systemActor, requestId: 'shipped-holidays' };
    for (const calendar of await deps.store.calendars.list(scope))
      await updateCalendar(deps, scope, calendar).catch((err: unknown) =>
        deps.logger.warn(
          { err, tenant, calendar: calendar.id },
          'failed to add shipped holidays; will retry',
        ),
      );
  }
};
