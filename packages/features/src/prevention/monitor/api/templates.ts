import { registerId } from '@perennial/domain/customers/register/id';
import { notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import type { MonitorTemplate } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { readReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { applyTemplate } from '../actions/save.ts';
import { templateBody, withDefaults } from '../model.ts';
import { sitesOf } from '../queries/availability.ts';
import { checkedId, readSettings, savedView } from './monitors.ts';
import { siteOf, tag } from './read.ts';
import { savedSchema, templateSchema } from './responses.ts';

const applyBody = closed({ template: registerId });

export const templateRoutes: Routes = (app, deps) => {
  const { store } = deps;
  const templateOf = async (scope: Scope, id: string): Promise<MonitorTemplate> => {
    const found = (await store.monitors.templates(scope)).find((one) => one.id === id);
    if (!found) throw notFound(msg('monitor.templateNotFound', { id }));
    return found;
  };
  const viewer = async (scope: Scope) => {
    const sites = await sitesOf(store, scope);
    const monitors = await store.monitors.list(
      scope.tenant,
      sites.map(({ id }) => id),
    );
    return (template: MonitorTemplate) => {
      const applied = new Set(monitors.filter((one) => one.template === template.id).map(({ site }) => site));
      const fitting = sites.filter(
        ({ id, installed }) =>
          applied.has(id) || installed?.some(({ product }) => product === template.product),
      );
      return { ...template, sites: fitting.map(({ id }) => id) };
    };
  };
  route(app, {
    method: 'get',
    path: '/v1/monitor-templates',
    permission: 'monitor.read',
    summary: 'List monitor templates',
    tag,
    response: list(templateSchema),
    handle: async (c, { respond }) => {
      const items = (await store.monitors.templates(c.var.scope)).map(await viewer(c.var.scope));
      return respond({ items });
    },
  });
  route(app, {
    method: 'put',
    path: '/v1/monitor-templates/:id',
    record: 'monitor-template/:id',
    permission: 'monitor.write',
    summary: 'Create or replace a monitor template',
    description: 'No site changes until the template is applied to it.',
    tag,
    body: templateBody,
    reason: 'if changed',
    response: templateSchema,
    handle: async (c, { respond }) => {
      const [id, body] = [checkedId(c.req.param('id')), await readSettings(c, templateBody)];
      const template = { ...body, id, monitors: body.monitors.map(withDefaults) };
      await store.monitors.putTemplate(c.var.scope, id, template, readReason(c));
      return respond((await viewer(c.var.scope))(template));
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/monitor-templates/:id',
    record: 'monitor-template/:id',
    permission: 'monitor.write',
    summary: 'Remove a monitor template',
    description: 'The monitors that were made from it stay.',
    tag,
    reason: 'always',
    response: z.object({ id: z.string() }),
    handle: async (c, { respond }) => {
      const { id } = await templateOf(c.var.scope, c.req.param('id'));
      await store.monitors.putTemplate(c.var.scope, id, undefined, readReason(c));
      return respond({ id });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/sites/:id/monitors',
    permission: 'monitor.write',
    summary: 'Apply a monitor template to a site',
    description:
      'Adds, updates and removes the template’s monitors, all or nothing. Each changed probe is tried first.',
    tag,
    body: applyBody,
    response: list(savedSchema),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const site = await siteOf(deps, scope, c.req.param('id'));
      const template = await templateOf(scope, (await readBody()).template);
      const saved = await applyTemplate(deps, scope, site, template, readReason(c));
      return respond({ items: saved.map((one) => savedView(deps, one)) });
    },
  });
};
