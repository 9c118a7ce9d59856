import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import {
  addOverride,
  type Changer,
  endOverride,
  period,
  swapShifts,
} from '@perennial/domain/desk/rota/overrides';
import { notFound } from '@perennial/domain/errors';
import { may } from '@perennial/domain/platform/access/policy';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { list, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { changeRota, type RotaChange } from '../actions/change.ts';
import { schedules } from '../actions/schedule.ts';
import { scheduleSchema } from './responses.ts';

const usualDays = 42;
const query = z.strictObject({ days: z.coerce.number().int().min(1).max(366).default(usualDays) });
const reason = reasonText.optional();
const overrideBody = period.safeExtend({ reason });
const swapBody = z.strictObject({ shifts: z.tuple([period, period]), reason });

const changerOf = (scope: Scope): Changer => ({
  person: scope.actor.id,
  manages: may(scope, 'register.write'),
});

export const rotaRoutes: Routes = (app, deps) => {
  const tag = 'On-call';
  const read = async (scope: Scope, days: number) => {
    const now = deps.now();
    return (await schedules(deps.store, scope, now, now + days * dayMs)).map(
      ({ rota, shifts, gaps }): ViewOf<typeof scheduleSchema> => ({ ...rota, shifts, gaps }),
    );
  };
  const change = async (scope: Scope, wanted: RotaChange) => {
    await changeRota(deps, scope, wanted);
    const schedule = (await read(scope, usualDays)).find(({ id }) => id === wanted.id);
    if (!schedule) throw notFound(msg('rota.notFound', { id: wanted.id }));
    return schedule;
  };
  route(app, {
    method: 'get',
    path: '/v1/on-call',
    permission: 'on-call.read',
    summary: 'List the coming shifts and gaps of every rota',
    tag,
    query,
    response: list(scheduleSchema),
    handle: async (c, { readQuery, respond }) =>
      respond({ items: await read(c.var.scope, readQuery().days) }),
  });
  route(app, {
    method: 'post',
    path: '/v1/on-call/:id/overrides',
    permission: 'on-call.change',
    summary: 'Put a person on call for a period',
    description:
      'Leads and administrators can change any period. Others can hand over their own duty, or take over on their rota.',
    tag,
    body: overrideBody,
    response: scheduleSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const { reason = 'On-call override', ...wanted } = await readBody();
      return respond(
        await change(scope, {
          id,
          reason,
          apply: (rota, now) => addOverride(rota, wanted, changerOf(scope), now),
        }),
      );
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/on-call/:id/swaps',
    permission: 'on-call.change',
    summary: 'Swap two shifts',
    description: 'Each shift names the person who has it now. Either of the two can make the swap.',
    tag,
    body: swapBody,
    statuses: { 200: 'The new schedule', 409: 'A shift belongs to somebody else by now' },
    response: scheduleSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const { reason = 'On-call swap', shifts } = await readBody();
      return respond(
        await change(scope, {
          id,
          reason,
          apply: (rota, now) => swapShifts(rota, shifts, changerOf(scope), now),
        }),
      );
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/on-call/:id/overrides/cancel',
    permission: 'on-call.change',
    summary: 'Cancel an override',
    description: 'One that has begun ends now.',
    tag,
    body: overrideBody,
    response: scheduleSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const { reason = 'On-call override cancelled', ...given } = await readBody();
      return respond(
        await change(scope, {
          id,
          reason,
          apply: (rota, now) => endOverride(rota, given, changerOf(scope), now),
        }),
      );
    },
  });
};
