/** The catalogue, and the figures and rows of a site. */

import { DomainError, invalidField } from '@perennial/domain/errors';
import { systemActor } from '@perennial/domain/scope/rules';
import { dataCsv } from '@perennial/domain/text/csv';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findSite, mappingsOf, queryMetrics, queryRows } from '../actions/query.ts';
import { readableMetrics, readerOf } from '../actions/readers.ts';
import { allSites } from '../actions/save-mapping.ts';
import { queryBody, resultsQuery, rowsQuery } from '../model.ts';
import { metricCatalogue } from '../rules/catalogue.ts';
import { isConnected, mappedMetrics, mappingAt } from '../rules/mapping.ts';
import { resultCells, resultRows } from '../rules/table.ts';
import { biLimits, type Figure } from '../rules.ts';
import { biDeps, tag } from './deps.ts';
import { definitionSchema, resultRowSchema, resultsSchema, rowsSchema, siteSchema } from './responses.ts';

const definitions = z.object({ items: z.array(definitionSchema) });
const sites = z.object({
  items: z.array(siteSchema),
  needsNaming: z.boolean().describe('The caller reads only the dashboards that name them'),
});
const flat = z.object({ items: z.array(resultRowSchema) });

/** A program would take an unfiltered figure for the one that it asked for. */
const requireFiltered = (metric: string, { ignored: [dimension] }: Pick<Figure, 'ignored'>): void => {
  if (dimension) throw invalidField(`/${dimension}`, 'unmapped', msg('bi.noFilter', { metric, dimension }));
};

export const metricRoutes: Routes = (app, given) => {
  const deps = biDeps(given);
  const { store } = deps;
  const shared = { method: 'get', permission: 'dashboard.read', tag } as const;
  const sendCsv = async (c: Context<AppEnv>, site: string, name: string, cells: string[][]) => {
    const { customer } = await findSite(store, c.var.scope, site);
    await store.exports.note(c.var.scope, {
      what: 'erp-metrics',
      format: 'csv',
      of: site,
      rows: cells.length - 1,
      customer,
    });
    return c.body(dataCsv(cells), 200, {
      'Content-Type': 'text/csv; charset=utf-8',
      'Content-Disposition': `attachment; filename="${site}-${name}.csv"`,
    });
  };

  route(app, {
    ...shared,
    path: '/v1/metrics',
    permission: 'report.read',
    summary: 'List the definitions of all metrics: on customers’ ERP data, and of the service',
    response: definitions,
    handle: (_, { respond }) => respond({ items: metricCatalogue() }),
  });
  route(app, {
    ...shared,
    path: '/v1/bi/sites',
    summary: 'List the sites, with the metrics that are mapped at each',
    response: sites,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { tenant, requestId, customer } = scope;
      const [all, mappings] = await Promise.all([
        allSites(store, { tenant, requestId, actor: systemActor }),
        mappingsOf(store, scope),
      ]);
      const items = all
        .filter((site) => (customer ?? site.customer) === site.customer)
        .map((site) => {
          const { id, file } = mappingAt(mappings, site) ?? {};
          return { ...site, connected: isConnected(site), mapping: id, metrics: mappedMetrics(file) };
        });
      return respond({ items, needsNaming: (await readerOf(store, scope)).needsNaming });
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/bi/query',
    summary: 'Compute the figures of some charts at a site',
    description: 'Changes nothing. The figures are in the order of the charts, and are never cached.',
    body: queryBody,
    response: resultsSchema,
    handle: async (c, { readBody, respond }) => {
      const { charts, ...view } = await readBody();
      return respond(await queryMetrics(deps, c.var.scope, view, charts));
    },
  });
  route(app, {
    ...shared,
    path: '/v1/bi/results',
    summary: 'Get metrics as one flat table, in JSON or CSV, for other BI tools',
    query: resultsQuery,
    response: flat,
    orFile: 'text/csv',
    handle: async (c, { readQuery, respond }) => {
      const { site, period, metric: named, by, format, ...filters } = readQuery();
      const metrics = named ?? (await readableMetrics(store, c.var.scope, site)) ?? [];
      const questions = metrics.map((metric) => ({
        metric,
        by: by === 'total' ? ('month' as const) : by,
      }));
      const results = await queryMetrics(deps, c.var.scope, { site, period, filters }, questions);
      for (const figure of named ? results.figures : []) requireFiltered(figure.metric, figure);
      const figures = results.figures.filter(({ ignored }) => ignored.length === 0);
      const items = resultRows({ ...results, figures }, by === 'total' ? by : 'groups');
      return format === 'csv' ? sendCsv(c, site, by, resultCells(items)) : respond({ items });
    },
  });
  route(app, {
    ...shared,
    path: '/v1/bi/rows',
    summary: 'Get the ERP rows behind a metric, in JSON or CSV',
    description: `At most ${biLimits.rows}, the largest misses first. An incomplete CSV file is refused.`,
    query: rowsQuery,
    response: rowsSchema,
    orFile: 'text/csv',
    handle: async (c, { readQuery, respond }) => {
      const { site, period, metric, format, ...filters } = readQuery();
      const found = await queryRows(deps, c.var.scope, { site, period, filters }, metric);
      requireFiltered(metric, found);
      if (format === 'json') return respond(found);
      const { state, columns, rows, truncated } = found;
      if (truncated) throw invalidField('/period', 'tooMany', msg('bi.rowsTruncated', { max: rows.length }));
      if (state === 'unmapped') throw invalidField('/metric', state, msg('bi.noRows', { metric, state }));
      if (state !== 'ok' && state !== 'noData')
        throw new DomainError('database.unavailable', msg('bi.noRows', { metric, state }));
      return sendCsv(c, site, metric, [columns, ...rows.map((row) => row.map((cell) => cell ?? ''))]);
    },
  });
};
