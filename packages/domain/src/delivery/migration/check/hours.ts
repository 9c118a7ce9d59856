import { msg } from '@perennial/messages/message';
import { unknownCalendars } from '../../../platform/flow/phase-plan/of-plan.ts';
import { type Plan, phases } from '../plan/rules.ts';
import { error } from './find.ts';
import type { Finding } from './rules.ts';

/** Reports calendars that phases refer to but that have not been imported. */
export const hourFindings = (
  { phases: said = {} }: Plan,
  knows: (calendar: string, version?: number) => boolean,
): Finding[] =>
  unknownCalendars(phases, said, knows).map(({ phase, calendar }) =>
    error(
      `/phases/${phase}/hours`,
      'unknown',
      msg('gates.unknownCalendar', { calendar }),
      msg('remedy.importCalendar'),
    ),
  );
