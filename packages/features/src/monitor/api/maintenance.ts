import { invalidField } from '@perennial/domain/errors';
import { singleWindow } from '@perennial/domain/freeze/schema';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { siteOf, tag } from './read.ts';

export const maintenanceRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/sites/:id/maintenance',
    permission: 'monitor.write',
    summary: 'Plan one maintenance window',
    description:
      'It is added to `maintenance.extra` of the site, from which windows that are over are removed.',
    tag,
    body: singleWindow,
    response: z.object({ from: z.string(), to: z.string() }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const site = await siteOf(deps, scope, c.req.param('id'));
      const window = await readBody();
      const isAhead = ({ to }: typeof window): boolean => Date.parse(to) > deps.now();
      if (!isAhead(window)) throw invalidField('/to', 'past', msg('monitor.maintenancePast'));
      const { weekly = [], extra = [] } = site.maintenance ?? {};
      const others = extra.filter(
        (one) => isAhead(one) && (one.from !== window.from || one.to !== window.to),
      );
      const row = { ...site, maintenance: { weekly, extra: [...others, window] } };
      await deps.store.registers.put(
        scope,
        'sites',
        [row],
        `Maintenance from ${window.from} to ${window.to}`,
      );
      return respond(window);
    },
  });
};
