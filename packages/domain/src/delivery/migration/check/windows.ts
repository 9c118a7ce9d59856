/** Whether a plan that keeps its cut-over to the maintenance windows of its site has one that is long enough. */

import { msg } from '@perennial/messages/message';
import type { SiteSchedule } from '../../freeze/rules.ts';
import { nextWindow } from '../../freeze/windows.ts';
import type { Plan } from '../plan/rules.ts';
import { termsOf } from '../run/terms/rules.ts';
import { error } from './find.ts';
import type { Finding } from './rules.ts';

export const windowFindings = (plan: Plan, schedule: SiteSchedule, now: number): Finding[] => {
  if (nextWindow(schedule, now, termsOf(plan).freezeMs)) return [];
  return [
    error(
      '/cutover/withinWindows',
      'window',
      msg('gates.noWindow', { site: plan.site }),
      msg('remedy.windowOrRemove'),
    ),
  ];
};
