import { registerId } from '@perennial/domain/customers/register/id';
import { invalidField } from '@perennial/domain/errors';
import { monitorStates } from '@perennial/domain/prevention/availability/rules';
import { readFileBody } from '@perennial/feature-kit/http/read-file';
import { msg } from '@perennial/messages/message';
import { parseJson } from '@perennial/service-kit/body';
import { readReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { type SavedMonitor, saveMonitors } from '../actions/save.ts';
import { monitorBody, withDefaults } from '../model.ts';
import { sitesOf } from '../queries/availability.ts';
import { monitorAt, monitorViews, siteOf, tag } from './read.ts';
import { monitorSchema, savedSchema } from './responses.ts';

const path = '/v1/sites/:id/monitors/:monitor';

const listQuery = z.strictObject({ site: registerId.optional(), state: z.enum(monitorStates).optional() });

export const checkedId = (id: string): string =>
  parseJson(z.object({ id: registerId }), JSON.stringify({ id })).id;

/** Reads a JSON or YAML body. */
export const readSettings = async <S extends z.ZodType>(c: Context, schema: S): Promise<z.output<S>> =>
  parseJson(schema, JSON.stringify((await readFileBody(c)).value ?? {}));

export const savedView = ({ urls }: IntakeDeps, { token, ...saved }: SavedMonitor) => ({
  ...saved,
  heartbeatUrl: token && `${urls.self}/hooks/heartbeat/${token}`,
});

/** The only entry of a list. */
const only = <T>([item]: readonly T[]): T => {
  if (item === undefined) throw new Error('the list is empty');
  return item;
};

export const monitorRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/monitors',
    permission: 'monitor.read',
    summary: 'List monitors with their states',
    tag,
    query: listQuery,
    response: list(monitorSchema),
    handle: async (c, { readQuery, respond }) => {
      const [{ scope }, { site, state }] = [c.var, readQuery()];
      const sites = site === undefined ? await sitesOf(store, scope) : [await siteOf(deps, scope, site)];
      const views = await monitorViews(
        deps,
        scope,
        sites,
        await store.monitors.list(
          scope.tenant,
          sites.map(({ id }) => id),
        ),
      );
      return respond({ items: views.filter((one) => (state ?? one.state) === one.state) });
    },
  });
  route(app, {
    method: 'get',
    path,
    record: 'monitor/:id/:monitor',
    permission: 'monitor.read',
    summary: 'Get a monitor',
    tag,
    response: monitorSchema,
    handle: async (c, { respond }) => {
      const { site, monitor } = await monitorAt(deps, c.var.scope, c.req.param());
      return respond(only(await monitorViews(deps, c.var.scope, [site], [monitor])));
    },
  });
  route(app, {
    method: 'put',
    path,
    record: 'monitor/:id/:monitor',
    permission: 'monitor.write',
    summary: 'Create or replace a monitor',
    description: 'The probe is tried first. A monitor that is saved here no longer follows its template.',
    tag,
    body: monitorBody,
    reason: 'if changed',
    response: savedSchema,
    handle: async (c, { respond }) => {
      const site = await siteOf(deps, c.var.scope, c.req.param('id'));
      const put = [
        { id: checkedId(c.req.param('monitor')), settings: withDefaults(await readSettings(c, monitorBody)) },
      ];
      const saved = await saveMonitors(deps, c.var.scope, site, { put, reason: readReason(c) });
      return respond(savedView(deps, only(saved)));
    },
  });
  route(app, {
    method: 'delete',
    path,
    record: 'monitor/:id/:monitor',
    permission: 'monitor.write',
    summary: 'Remove a monitor',
    description: 'Past availability does not change.',
    tag,
    reason: 'always',
    response: savedSchema,
    handle: async (c, { respond }) => {
      const { site, monitor } = await monitorAt(deps, c.var.scope, c.req.param());
      await store.monitors.save(c.var.scope, site, { remove: [monitor.id], reason: readReason(c) });
      return respond({ id: monitor.id, change: 'removed' as const });
    },
  });
  route(app, {
    method: 'post',
    path: `${path}/token`,
    permission: 'monitor.write',
    summary: 'Replace a heartbeat’s URL',
    tag,
    response: savedSchema,
    handle: async (c, { respond }) => {
      const { site, monitor } = await monitorAt(deps, c.var.scope, c.req.param());
      const { id, settings } = monitor;
      if (settings.probe.how !== 'heartbeat')
        throw invalidField('', 'notHeartbeat', msg('monitor.notHeartbeat', { id }));
      const saved = await store.monitors.save(c.var.scope, site, { rotate: [id], reason: undefined });
      return respond(savedView(deps, only(saved)));
    },
  });
};
