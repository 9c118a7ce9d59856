/** A monitor of Acme's site, and its rows in the tenancy and reason tests. */
import { randomUUID } from 'node:crypto';
import { monitorBody, withDefaults } from '../model.ts';

const heartbeat = (name) => ({ name, probe: { how: 'heartbeat' } });
const template = (name) => ({ name, product: 'erp', monitors: [{ id: 'job', ...heartbeat(name) }] });

export const seedMonitor = async ({ store, scopeOf }, word, site = 'acme-only') => {
  const settings = withDefaults(monitorBody.parse({ ...heartbeat(word), availability: true }));
  const put = [{ id: 'acme-job', settings }];
  await store.monitors.save(scopeOf('lead'), { id: site, customer: 'acme' }, { put, reason: 'test' });
  await store.monitors.putTemplate(
    scopeOf('lead'),
    'acme-erp',
    { ...template(word), id: 'acme-erp', monitors: [{ id: 'job', ...settings }] },
    'test',
  );
};

const one = '/v1/sites/:id/monitors/:monitor';
const row = (route, bohai, other, body?) => ({
  route,
  path: () =>
    route
      .split(' ')[1]
      .replace('sites/:id', 'sites/acme-only')
      .replace(':monitor', 'acme-job')
      .replace(':id', 'acme-erp'),
  ...(body && { call: { body } }),
  bohai: [bohai],
  other: [other],
});

export const tenancyRows = [
  row('GET /v1/monitors', 403, 200),
  row(`GET ${one}`, 403, 404),
  row(`GET ${one}/history`, 403, 404),
  row(`PUT ${one}`, 403, 404, heartbeat('x')),
  row(`DELETE ${one}`, 403, 404),
  row(`POST ${one}/token`, 403, 404),
  row('POST /v1/sites/:id/monitors', 403, 404, { template: 'acme-erp' }),
  row('POST /v1/sites/:id/maintenance', 403, 404, {}),
  row('POST /v1/sites/:id/maintenance/cancel', 403, 404, {}),
  row(`POST ${one}/false-alarm`, 403, 404, {}),
  row('GET /v1/monitor-templates', 403, 200),
  row('DELETE /v1/monitor-templates/:id', 403, 404),
  row('PUT /v1/monitor-templates/:id', 403, 422, {}),
  row('GET /v1/availability', 200, 200),
  row('GET /v1/sites/:id/availability', 404, 404),
  row('GET /v1/status', 200, 200),
];

const change = (path, stream, body?) => ({
  change: async ({ world }) => {
    await seedMonitor(world, 'before', 'acme-shanghai');
    return {
      path,
      by: 'lead',
      stream,
      ...(body && { file: { raw: JSON.stringify(body), type: 'application/json' } }),
    };
  },
});
const ofMonitor = ['/v1/sites/acme-shanghai/monitors/acme-job', 'monitor/acme-shanghai/acme-job'] as const;
const ofTemplate = ['/v1/monitor-templates/acme-erp', 'monitor-template/acme-erp'] as const;

export const reasons = {
  [`PUT ${one}`]: change(...ofMonitor, heartbeat('after')),
  [`DELETE ${one}`]: change(...ofMonitor),
  'PUT /v1/monitor-templates/:id': change(...ofTemplate, template('after')),
  'DELETE /v1/monitor-templates/:id': change(...ofTemplate),
  'POST /v1/sites/:id/monitors': { none: 'the template is the reason, and its change has one' },
  [`POST ${one}/token`]: { none: 'it only replaces a secret' },
  'POST /v1/sites/:id/maintenance': { none: 'the window is recorded as the reason' },
  'POST /v1/sites/:id/maintenance/cancel': { none: 'the window is recorded as the reason' },
  [`POST ${one}/false-alarm`]: {
    change: async ({ world }) => {
      const [{ store, clock, scopeOf }, site, id] = [
        world,
        'acme-shanghai',
        `job-${randomUUID().slice(0, 8)}`,
      ];
      const put = [{ id, settings: withDefaults(monitorBody.parse(heartbeat(id))) }];
      await store.monitors.save(scopeOf('lead'), { id: site, customer: 'acme' }, { put, reason: 'test' });
      const results = ['down', 'up'].map((verdict, i) => ({
        at: clock.now - 2_000 + i * 1_000,
        verdict,
        tookMs: 0,
        evidence: '',
      }));
      await store.monitors.record([{ tenant: 'north', site, id, results }]);
      return {
        path: `/v1/sites/${site}/monitors/${id}/false-alarm`,
        by: 'lead',
        fields: {},
        stream: `monitor/${site}/${id}`,
      };
    },
  },
  'POST /hooks/heartbeat/:token': { none: 'a report of a job' },
};
