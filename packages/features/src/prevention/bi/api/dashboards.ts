import { registerId } from '@perennial/domain/customers/register/id';
import { invalidField, notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import type { Scope } from '@perennial/domain/scope/rules';
import { requestKey } from '@perennial/feature-kit/http/request-key';
import { msg } from '@perennial/messages/message';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { withinContracts } from '../../../contracts/entitlement/api/index.ts';
import {
  audienceOf,
  changeDashboard,
  createDashboard,
  findDashboard,
  mayEdit,
  readerChoices,
  recipientChoices,
  requireEditor,
} from '../actions/dashboards.ts';
import { saveReport, sendDashboard } from '../actions/deliver.ts';
import { findSite, queryMetrics } from '../actions/query.ts';
import { mayOpenReport, readerOf } from '../actions/readers.ts';
import { dashboardBody, dashboardChange, reportBody } from '../model.ts';
import { type Dashboard, maySee } from '../rules.ts';
import { biDeps, tag } from './deps.ts';
import { dashboardSchema, reportSchema, reportSummarySchema } from './responses.ts';

const listQuery = closed({
  site: registerId.optional(),
  archived: z.stringbool().optional().describe('Only archived ones'),
});
const reportsQuery = closed({
  limit: z.coerce.number().int().min(1).max(50).default(20),
  cursor: z.string().max(4_000).optional(),
});
const list = z.object({ items: z.array(dashboardSchema) });
const people = z.array(z.object({ id: z.string(), name: z.string() }));
const viewers = z.object({
  items: people,
  readerChoices: people.describe('Those who can be named as `readers`'),
});
const reports = page(reportSummarySchema);

export const dashboardRoutes: Routes = (app, given) => {
  const deps = biDeps(given);
  const { store, now } = deps;
  const viewOf = async (dashboard: Dashboard, scope: Scope) => ({
    ...dashboard,
    mayEdit: mayEdit(dashboard, scope, await readerOf(store, scope)),
  });
  const reading = { method: 'get', permission: 'dashboard.read', tag } as const;
  const writing = { method: 'post', permission: 'dashboard.write', tag, response: dashboardSchema } as const;
  const metered =
    'The vendor’s first sharing with `everyone` draws one unit of the contract’s reports service.';

  route(app, {
    ...reading,
    path: '/v1/dashboards',
    summary: 'List the caller’s dashboards, and those shared with the caller',
    query: listQuery,
    response: list,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { site, archived = false } = readQuery();
      const { items } = await store.dashboards.list(scope, { site });
      const reader = await readerOf(store, scope);
      const visible = items.filter(
        (one) => maySee(one, reader) && (one.archivedAt !== undefined) === archived,
      );
      return respond({ items: visible.map((one) => ({ ...one, mayEdit: mayEdit(one, scope, reader) })) });
    },
  });
  route(app, {
    ...reading,
    path: '/v1/dashboards/:no',
    record: 'dashboard/:no',
    summary: 'Get one dashboard. Its figures come from `/v1/bi/query`',
    response: dashboardSchema,
    handle: async (c, { respond }) =>
      respond(await viewOf(await findDashboard(store, c.var.scope, c.req.param('no')), c.var.scope)),
  });
  route(app, {
    ...reading,
    path: '/v1/dashboards/:no/viewers',
    summary: 'List the people that the caller can have a dashboard sent to, or name as its readers',
    response: viewers,
    handle: async (c, { respond }) => {
      const dashboard = await findDashboard(store, c.var.scope, c.req.param('no'));
      return respond({
        items: await recipientChoices(store, c.var.scope, dashboard),
        readerChoices: await readerChoices(store, c.var.scope, dashboard),
      });
    },
  });
  route(app, {
    ...writing,
    path: '/v1/dashboards',
    summary: 'Save a new dashboard',
    description: metered,
    body: dashboardBody,
    keyed: true,
    statuses: { 201: 'The dashboard', 409: 'The contract has no unit left' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const created = await withinContracts(
        given,
        scope,
        now(),
        createDashboard(deps, scope, body, requestKey(c, body)),
      );
      return respond(await viewOf(created, scope), 201);
    },
  });
  route(app, {
    ...writing,
    path: '/v1/dashboards/:no',
    record: 'dashboard/:no',
    summary: 'Change, share, schedule or archive a dashboard',
    description: metered,
    body: dashboardChange,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const found = await findDashboard(store, scope, c.req.param('no'));
      const changed = await withinContracts(
        given,
        scope,
        now(),
        changeDashboard(deps, scope, found, await readBody()),
      );
      return respond(await viewOf(changed, scope));
    },
  });
  route(app, {
    ...writing,
    path: '/v1/dashboards/:no/send',
    summary: 'Send a dashboard to its recipients now',
    keyed: true,
    response: reportSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const found = await findDashboard(store, scope, c.req.param('no'));
      await requireEditor(store, scope, found);
      const sent = await sendDashboard(deps, scope, found, requestKey(c, found.no));
      if (!sent) throw invalidField('/delivery', 'missing', msg('bi.noDelivery', { no: found.no }));
      return respond(sent);
    },
  });
  route(app, {
    ...writing,
    path: '/v1/dashboard-reports',
    summary: 'Save the current figures of some charts as a private report',
    description: 'Reporting serves it as `/exports/dashboard.pdf?no=…`, and as `.xlsx`, `.html` and `.json`.',
    body: reportBody,
    keyed: true,
    response: reportSchema,
    statuses: { 201: 'The report' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const audience = audienceOf(scope, (await findSite(store, scope, body.site)).customer, 'private');
      const results = await queryMetrics(deps, scope, body, body.charts);
      const report = await saveReport(deps, scope, { ...body, ...audience }, results, {
        key: requestKey(c, body),
        to: [],
      });
      return respond(report, 201);
    },
  });
  route(app, {
    ...reading,
    path: '/v1/dashboard-reports',
    summary: 'List the reports that were sent or exported, the newest first',
    description: 'A page can be short, because it leaves out the reports that the caller may not see.',
    query: reportsQuery,
    response: reports,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { items, nextCursor } = await store.dashboardReports.list(scope, readQuery());
      const isOpen = await Promise.all(items.map((one) => mayOpenReport(store, scope, one)));
      return respond({ items: items.filter((_, i) => isOpen[i]), nextCursor });
    },
  });
  route(app, {
    ...reading,
    path: '/v1/dashboard-reports/:no',
    summary: 'Get one report with its figures',
    response: reportSchema,
    handle: async (c, { respond }) => {
      const id = c.req.param('no');
      const report = await store.dashboardReports.get(c.var.scope, id);
      if (!report || !(await mayOpenReport(store, c.var.scope, report)))
        throw notFound(msg('record.notFound', { id }));
      return respond(report);
    },
  });
};
