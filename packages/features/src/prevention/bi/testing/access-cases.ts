/** Acme's mapping, dashboard, report and assessment, and their rows in the tenancy and reason tests. */

import { siteRow } from '@perennial/domain/customers/register/site';
import { siteFigureIds } from '../../assessment/rules.ts';

const mappingFile = (site = 'acme-only', target = 90) => ({
  product: 'erp',
  sites: [site],
  engine: 'postgresql',
  metrics: { 'stock-accuracy': { sql: 'SELECT 1', target } },
});

const anAssessment = ({ store, scopeOf, clock }, word, more = {}) =>
  store.assessments.create(scopeOf('lead'), {
    key: crypto.randomUUID(),
    contract: 'acme-secret',
    customer: 'acme',
    customerName: word,
    kind: 'process',
    site: 'acme-only',
    siteName: word,
    timeZone: 'Asia/Shanghai',
    assessor: 'li.wei',
    state: 'draft',
    from: clock.now,
    to: clock.now,
    openedAt: clock.now,
    currency: 'CNY',
    hours: 8,
    version: 0,
    figures: Object.fromEntries(siteFigureIds.map((id) => [id, null])),
    topics: [],
    findings: [],
    decisions: [],
    ...more,
  });

/** Returns their ids by route path. */
export const seed = async (world, word) => {
  const { store, scopeOf, clock } = world;
  const scope = scopeOf('lead');
  await world.as('lead', 'PUT', '/v1/metric-mappings/ours', { body: mappingFile() });
  const shared = {
    customer: 'acme',
    owner: 'li.wei',
    side: 'vendor',
    sharing: 'everyone',
    name: word,
    key: 'seed',
    filters: {},
    charts: [],
    openedAt: clock.now,
  };
  const results = { site: 'acme-only', from: '2026-01-01', to: '2026-01-31', at: clock.now, figures: [] };
  const dashboard = await store.dashboards.create(scope, {
    ...shared,
    site: 'acme-only',
    period: '2020',
    readers: ['li.wei'],
  });
  const report = await store.dashboardReports.create(scope, {
    ...shared,
    siteName: word,
    timeZone: 'UTC',
    results,
    to: [],
  });
  return {
    '/v1/metric-mappings/:id': 'ours',
    '/v1/dashboards/:no': dashboard.no,
    '/v1/dashboard-reports/:no': report.no,
    '/v1/assessments/:no': (await anAssessment(world, word, { state: 'delivered', sentTo: 'acme' })).no,
  };
};

const row = (route, bohai, other, body?, query = '') => ({
  route,
  bohai,
  other,
  ...(body && { call: { body } }),
  path: ({ records }) =>
    route.split(' ')[1].replace(/^(.*\/):\w+/, (before, start) => start + records[before]) + query,
});

const view = { site: 'acme-only', charts: [{ metric: 'stock-accuracy' }] };

export const tenancyRows = [
  ...['dashboards', 'dashboard-reports', 'assessments'].flatMap((path) => [
    row(`GET /v1/${path}`, [200], [200]),
    row(`GET /v1/${path}/:no`, [404], [404]),
  ]),
  row('GET /v1/metrics', [200], [200]),
  row('GET /v1/bi/sites', [200], [200]),
  row('GET /v1/bi/results', [404], [404], undefined, '?site=acme-only'),
  row('GET /v1/bi/rows', [404], [404], undefined, '?site=acme-only&metric=stock-accuracy'),
  row('POST /v1/bi/query', [404], [404], view),
  row('GET /v1/metric-mappings', [403], [200]),
  row('GET /v1/metric-mappings/:id', [403], [404]),
  row('GET /v1/metric-mappings/:id/versions', [403], [404]),
  row('PUT /v1/metric-mappings/:id', [403], [422], mappingFile()),
  row('POST /v1/metric-mappings/:id/try', [403], [404], {}),
  row('DELETE /v1/metric-mappings/:id', [403], [404], undefined, '?reason=ours'),
  row('GET /v1/dashboards/:no/viewers', [404], [404]),
  row('POST /v1/dashboards', [404], [404], { ...view, name: 'ours' }),
  row('POST /v1/dashboards/:no', [404], [404], { name: 'ours' }),
  row('POST /v1/dashboards/:no/send', [404], [404], {}),
  row('POST /v1/dashboard-reports', [404], [404], { ...view, name: 'ours' }),
  row('POST /v1/assessments', [403], [422], { site: 'acme-only', kind: 'process' }),
  row('POST /v1/assessments/:no', [403], [404], { summary: 'ours' }),
  row('POST /v1/assessments/:no/submit', [403], [404], {}),
  row('POST /v1/assessments/:no/withdraw', [403], [404], { reason: 'for us' }),
  row('POST /v1/assessments/:no/decisions', [403, 404], [403], { finding: 1, verdict: 'accepted' }),
];

const none = (why, ...routes) => Object.fromEntries(routes.map((route) => [route, { none: why }]));

const aMapping = async (world) => {
  const id = crypto.randomUUID();
  await world.store.registers.put(
    world.scopeOf('lead'),
    'sites',
    [siteRow.parse({ id, name: id, customer: 'gamma' })],
    'test',
  );
  await world.as('lead', 'PUT', `/v1/metric-mappings/${id}`, { body: mappingFile(id) });
  return { id, path: `/v1/metric-mappings/${id}`, by: 'lead', stream: `metric-mapping/${id}` };
};

export const reasons = {
  ...none('it changes nothing', 'POST /v1/bi/query'),
  ...none(
    'it only creates a record',
    'POST /v1/dashboards',
    'POST /v1/dashboard-reports',
    'POST /v1/dashboards/:no/send',
    'POST /v1/assessments',
  ),
  ...none('it records a measurement', 'POST /v1/metric-mappings/:id/try'),
  ...none('a dashboard is a view of data, not a controlled record', 'POST /v1/dashboards/:no'),
  ...none('it is a draft until it is signed', 'POST /v1/assessments/:no', 'POST /v1/assessments/:no/submit'),
  ...none('only declining needs one', 'POST /v1/assessments/:no/decisions'),
  'PUT /v1/metric-mappings/:id': {
    change: async ({ world }) => {
      const { id, ...change } = await aMapping(world);
      return { ...change, file: { raw: JSON.stringify(mappingFile(id, 95)), type: 'application/json' } };
    },
  },
  'DELETE /v1/metric-mappings/:id': { change: ({ world }) => aMapping(world) },
  'POST /v1/assessments/:no/withdraw': {
    change: async ({ world }) => {
      const { no } = await anAssessment(world, 'Acme');
      return { path: `/v1/assessments/${no}/withdraw`, by: 'lead', fields: {}, stream: `assessment/${no}` };
    },
  },
};
