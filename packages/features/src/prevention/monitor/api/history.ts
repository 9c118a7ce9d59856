import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { monitorLimits, type Sample } from '@perennial/domain/prevention/availability/rules';
import { route } from '@perennial/service-kit/route';
import type { RollUp } from '@perennial/store/prevention/availability/row';
import type { Routes } from '../../../api-deps.ts';
import { asMaintenance, availabilityOf, intervalsOf, overlay } from '../rules/intervals.ts';
import { maintenanceIn, monitorAt, rangeOf, rangeQuery, tag } from './read.ts';
import { historySchema } from './responses.ts';

const maxPoints = 360;

const mean = (numbers: readonly number[]) =>
  numbers.length > 0 ? numbers.reduce((a, b) => a + b) / numbers.length : undefined;

const pointsOf = (samples: readonly Sample[], { from, to }: Span) => {
  const stepMs = samples.length <= maxPoints ? 1 : Math.ceil((to - (samples[0]?.at ?? from)) / maxPoints);
  return [...Map.groupBy(samples, ({ at }) => at - ((at - from) % stepMs))].map(([at, some]) => {
    const times = some.flatMap(({ verdict, tookMs }) => (verdict === 'unknown' ? [] : tookMs));
    return {
      at,
      results: some.length,
      failures: some.filter(({ verdict }) => verdict === 'down').length,
      meanMs: mean(times),
      maxMs: times.length > 0 ? Math.max(...times) : undefined,
      value: mean(some.flatMap(({ value }) => value ?? [])),
    };
  });
};

const pointOfDay = ({ day, timed, totalMs, values, totalValue, ...counts }: RollUp) => ({
  ...counts,
  at: day,
  meanMs: timed > 0 ? totalMs / timed : undefined,
  value: values > 0 ? totalValue / values : undefined,
});

export const historyRoute: Routes = (app, deps) => {
  const { monitors } = deps.store;
  route(app, {
    method: 'get',
    path: '/v1/sites/:id/monitors/:monitor/history',
    permission: 'monitor.read',
    summary: 'Get a monitor’s states, response times and values',
    description:
      'Default: the last 24 hours. A range that is long, or older than the single results, has one point a day.',
    tag,
    query: rangeQuery,
    response: historySchema,
    handle: async (c, { readQuery, respond }) => {
      const [{ scope }, now] = [c.var, deps.now()];
      const { site, monitor } = await monitorAt(deps, scope, c.req.param());
      const asked = rangeOf(readQuery(), site.timeZone, now, dayMs);
      const range = { from: asked.from, to: Math.max(asked.from, Math.min(asked.to, now)) };
      const lengthMs = range.to - range.from;
      const isFine =
        range.from > now - monitorLimits.resultsKeptMs &&
        lengthMs / Math.min(monitor.settings.everyMs, 60_000) <= 100_000;
      const [histories, maintenance, points] = await Promise.all([
        monitors.withChanges(scope.tenant, [monitor], range),
        maintenanceIn(deps, scope, [site], range),
        isFine
          ? monitors.samples(monitor, range).then((samples) => pointsOf(samples, range))
          : monitors.rollUps(monitor, range).then((days) => days.map(pointOfDay)),
      ]);
      const intervals = overlay([
        ...histories.flatMap((one) => intervalsOf(one, range, now)),
        ...asMaintenance(maintenance.get(site.id) ?? []),
      ]);
      return respond({ ...range, ...availabilityOf(intervals), intervals, points });
    },
  });
};
