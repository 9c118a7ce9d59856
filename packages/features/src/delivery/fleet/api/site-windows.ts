import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { frozenSpans } from '@perennial/domain/delivery/freeze/frozen';
import { openWindows } from '@perennial/domain/delivery/freeze/windows';
import { notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { msg } from '@perennial/messages/message';
import { present } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { siteSchedule } from '@perennial/store/delivery/site/schedule';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { siteWindowsSchema } from './responses.ts';

const query = z.strictObject({
  from: z.iso
    .datetime({ offset: true, ...rule('input.timestamp') })
    .transform((iso) => Date.parse(iso))
    .optional(),
  days: z.coerce.number().int().min(1).max(400).default(60),
});

export const siteWindowsRoute: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/sites/:id/windows',
    permission: 'fleet.read',
    summary: 'List a site’s maintenance windows and freezes',
    description: 'Default: the next 60 days.',
    tag: 'Fleet',
    query,
    response: siteWindowsSchema,
    handle: async (c, { readQuery, respond }) => {
      const id = c.req.param('id');
      const { from = now(), days } = readQuery();
      const schedule = await siteSchedule(store, c.var.scope, id);
      if (!schedule) throw notFound(msg('site.notFound', { site: id }));
      const { timeZone } = schedule.windows;
      const to = from + days * dayMs;
      const names = new Map(schedule.freezes.map((freeze) => [freeze.id, freeze.name]));
      return respond(
        present(
          siteWindowsSchema,
          {
            site: id,
            timeZone,
            windows: openWindows(schedule, from, to),
            freezes: frozenSpans(schedule, from, to).map((span) => ({
              ...span,
              name: names.get(span.freeze),
            })),
          },
          isoIn(timeZone),
        ),
      );
    },
  });
};
