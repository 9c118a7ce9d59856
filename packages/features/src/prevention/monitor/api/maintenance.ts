import type { Site } from '@perennial/domain/customers/register/schema';
import { singleWindow } from '@perennial/domain/delivery/freeze/schema';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { siteOf, tag } from './read.ts';

type Window = z.output<typeof singleWindow>;

const response = z.object({ from: z.string(), to: z.string() });

const isSame = (a: Window, b: Window | undefined): boolean =>
  b !== undefined && Date.parse(a.from) === Date.parse(b.from) && Date.parse(a.to) === Date.parse(b.to);

export const maintenanceRoutes: Routes = (app, deps) => {
  const isAhead = ({ to }: Window): boolean => Date.parse(to) > deps.now();
  /** Also drops the windows that are over. Past availability keeps them. */
  const replace = async (scope: Scope, site: Site, old: Window | undefined, next?: Window): Promise<void> => {
    if (next && !isAhead(next)) throw invalidField('/to', 'past', msg('monitor.maintenancePast'));
    const { weekly = [], extra = [] } = site.maintenance ?? {};
    if (old && !extra.some((one) => isSame(one, old) || isSame(one, next)))
      throw invalidField('', 'unknown', msg('monitor.maintenanceUnknown'));
    const others = extra.filter((one) => isAhead(one) && !isSame(one, old) && !isSame(one, next));
    const left = next ? [...others, next] : others;
    const { maintenance: _, ...rest } = site;
    const row = { ...rest, ...(weekly.length + left.length > 0 && { maintenance: { weekly, extra: left } }) };
    const reason = [
      old && `Maintenance from ${old.from} to ${old.to} cancelled`,
      next && `Maintenance from ${next.from} to ${next.to}`,
    ];
    await deps.store.registers.put(scope, 'sites', [row], reason.filter(Boolean).join('. '));
  };
  route(app, {
    method: 'post',
    path: '/v1/sites/:id/maintenance',
    permission: 'monitor.write',
    summary: 'Plan or move one maintenance window',
    description:
      'It is added to `maintenance.extra` of the site, from which windows that are over are removed.',
    tag,
    body: singleWindow.safeExtend({ replaces: singleWindow.optional().describe('The window to move') }),
    response,
    handle: async (c, { readBody, respond }) => {
      const site = await siteOf(deps, c.var.scope, c.req.param('id'));
      const { replaces, ...window } = await readBody();
      await replace(c.var.scope, site, replaces, window);
      return respond(window);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/sites/:id/maintenance/cancel',
    permission: 'monitor.write',
    summary: 'Cancel one maintenance window',
    description: 'The part of it that has passed stays maintenance.',
    tag,
    body: singleWindow,
    response,
    handle: async (c, { readBody, respond }) => {
      const site = await siteOf(deps, c.var.scope, c.req.param('id'));
      const window = await readBody();
      await replace(c.var.scope, site, window);
      return respond(window);
    },
  });
};
