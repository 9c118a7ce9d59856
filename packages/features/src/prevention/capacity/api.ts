import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { invalidField, notFound } from '@perennial/domain/errors';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { probeSchema } from '@perennial/domain/prevention/probe/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { addReadRoutes, tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { readReason } from '@perennial/service-kit/reason';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { changeSeries, followForecast } from './actions/series.ts';
import { resourceName, samplesBody, seriesBody } from './model.ts';
import { capacitySeries } from './records.ts';
import { forecast } from './rules/forecast.ts';
import { dayAt, mergeSamples } from './rules/samples.ts';
import { type CapacitySeries, capacityLimits, dateOfDay, forecastStates, isDue } from './rules.ts';

const summarySchema = model('CapacitySummary', {
  id: z.string(),
  site: z.string(),
  resource: z.string(),
  state: z.enum(forecastStates),
  due: z.boolean().describe('The limit is within the lead time, or 95 % of it is used'),
  leadDays: z.number(),
  value: z.number().optional(),
  sampledOn: z.string().optional(),
  limit: z.number().optional(),
  perDay: z.number().optional(),
  since: z.string().optional().describe('The first day that the forecast uses'),
  earliest: z.string().optional(),
  expected: z.string().optional(),
  latest: z.string().optional(),
  ticket: z.string().optional(),
  collectionError: z.string().optional(),
});

const seriesSchema = model('CapacityForecast', {
  ...summarySchema.shape,
  settings: z.object({ leadDays: z.number(), limit: z.number().optional(), probe: probeSchema.optional() }),
  samples: z.array(z.object({ date: z.string(), value: z.number(), limit: z.number().optional() })),
  path: z.array(z.object({ date: z.string(), value: z.number(), low: z.number(), high: z.number() })),
});

const dateOf = (day: number | undefined): string | undefined =>
  day === undefined ? undefined : dateOfDay(day);
const dated = <T extends { day: number }>(point: T) => ({ ...point, date: dateOfDay(point.day) });

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const of = (series: CapacitySeries) => {
    const found = forecast(series.samples, series.limit);
    const last = series.samples.at(-1);
    return {
      ...series,
      ...found,
      settings: series,
      value: last?.value,
      sampledOn: dateOf(last?.day),
      since: dateOf(found.since),
      earliest: dateOf(found.earliest),
      expected: dateOf(found.expected),
      latest: dateOf(found.latest),
      due: isDue(found, dayAt(series.timeZone, now()), series.leadDays),
      ticket: series.alarm?.ticket,
      collectionError: series.collected?.error,
      samples: series.samples.map(dated),
      path: found.path.map(dated),
    };
  };
  const siteOf = async (scope: Scope, id: string, resource: string) => {
    const site = await store.registers.get(scope, 'sites', id);
    if (!site) throw notFound(msg('site.unknown', { site: id }));
    if (!resourceName.safeParse(resource).success)
      throw invalidField('/resource', 'format', msg('capacity.resource'));
    return site;
  };
  const shared = { tag: tagOf(capacitySeries), response: seriesSchema };

  addReadRoutes(
    app,
    capacitySeries,
    store.capacitySeries,
    { schema: summarySchema, of },
    { schema: seriesSchema, of },
  );
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/sites/:id/capacity/:resource/samples',
    permission: 'capacity.write',
    summary: 'Add dated samples of a resource',
    description:
      '`resource` is `disk`, `database` or `users`, optionally with a name: `disk-data`. Each day keeps its highest value.',
    body: samplesBody,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, { id, resource }] = [c.var, c.req.param()];
      const site = await siteOf(scope, id, resource);
      const { samples, replace } = await readBody();
      const added = samples.map(({ at: given, ...sample }, i) => {
        const at = given === undefined ? now() : Date.parse(given);
        const days = capacityLimits.keptDays;
        if (at > now() + dayMs || at < now() - days * dayMs)
          throw invalidField(`/samples/${i}/at`, 'range', msg('capacity.time', { days }));
        return { ...sample, day: dayAt(site.timeZone, at) };
      });
      const series = await changeSeries(deps, scope, site, resource, 'sampled', (old) => ({
        samples: mergeSamples(old.samples, added, replace),
      }));
      return respond(of(await followForecast(deps, series)));
    },
  });
  route(app, {
    ...shared,
    method: 'put',
    path: '/v1/sites/:id/capacity/:resource',
    record: 'capacity-forecast/:id.:resource',
    permission: 'health-check.write',
    summary: 'Set a resource’s lead time, limit and daily probe',
    body: seriesBody,
    reason: 'if changed',
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, { id, resource }] = [c.var, c.req.param()];
      const site = await siteOf(scope, id, resource);
      const { leadDays, limit, probe } = await readBody();
      const reason = readReason(c);
      if (await store.capacitySeries.get(scope, `${id}.${resource}`))
        requireReason(reason, msg('reason.recordExists', { register: id, id: resource }));
      const change = () => ({ leadDays, limit, probe });
      const series = await changeSeries(deps, scope, site, resource, 'configured', change, reason);
      return respond(of(await followForecast(deps, series)));
    },
  });
};
