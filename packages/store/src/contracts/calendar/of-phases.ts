import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import type { PhaseClock } from '@perennial/domain/platform/flow/rules';
import type { PlatformStore } from '../../open.ts';

/** The calendars by which the phases of a run count. */
export const phaseCalendars = (
  { calendars }: Pick<PlatformStore, 'calendars'>,
  { tenant, phases }: { tenant: string; phases: readonly PhaseClock[] },
): Promise<CalendarLookup> =>
  calendars.lookup(
    tenant,
    phases.flatMap(({ hours }) => hours ?? []),
  );
