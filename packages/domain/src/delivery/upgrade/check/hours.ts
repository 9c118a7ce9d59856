/** Validates the business hours of an upgrade's phases. */

import { msg } from '@perennial/messages/message';
import { calendarsKnown, daysInMs, unknownCalendars } from '../../../platform/flow/phase-plan/of-plan.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import { upgradePhases } from '../run/phases/rules.ts';
import { waitingPhases } from '../run/terms/of-plan.ts';
import type { PlanFinding, UpgradeFacts } from './facts.ts';
import { error, warning } from './find.ts';

export const hourFindings = (
  { phases: said = {} }: ValidPlanFields,
  { calendars }: Pick<UpgradeFacts, 'calendars'>,
): PlanFinding[] => [
  ...unknownCalendars(upgradePhases, said, calendarsKnown(calendars)).map(({ phase, calendar }) =>
    error(
      `/phases/${phase}/hours`,
      'unknown',
      msg('gates.unknownCalendar', { calendar }),
      msg('remedy.importCalendar'),
    ),
  ),
  ...daysInMs(upgradePhases, said, waitingPhases).map(({ phase, workingDays }) =>
    warning(
      `/phases/${phase}/plannedMs`,
      'hours',
      msg('gates.workingHours', { phase, workingDays }),
      msg('remedy.workingDays', { phase, workingDays }),
    ),
  ),
];
