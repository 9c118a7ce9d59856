import { closed } from '@perennial/domain/input/closed';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { isoInstant } from '@perennial/domain/time/schema';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { declareFalseAlarm } from '../actions/false-alarm.ts';
import { siteOf, tag } from './read.ts';
import { falseAlarmSchema } from './responses.ts';

export const falseAlarmRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/sites/:id/monitors/:monitor/false-alarm',
    permission: 'availability.correct',
    summary: 'Declare a monitor’s failure a false alarm',
    description:
      'Its time becomes unknown, and the customer reads the reason. Its ticket is cancelled unless it has a real failure too.',
    tag,
    body: closed({
      at: isoInstant.optional().describe('An instant of the failure. Default: the latest failure'),
      reason: reasonText,
    }),
    response: falseAlarmSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, { id, monitor }] = [c.var, c.req.param()];
      const site = await siteOf(deps, scope, id);
      return respond(await declareFalseAlarm(deps, scope, site, { monitor, ...(await readBody()) }));
    },
  });
};
