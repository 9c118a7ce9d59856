/** Acme's health check, plan, capacity series and customization, and their rows in the tenancy and reason tests. */

import { capacitySeries } from '../../capacity/records.ts';
import { defaultPlan } from '../rules/checklist.ts';

const common = ({ clock }) => ({ customer: 'acme', timeZone: 'Asia/Shanghai', openedAt: clock.now });

const aCustomization = (world, title) =>
  world.store.customizations.create(world.scopeOf('lead'), {
    ...common(world),
    site: 'acme-only',
    title,
    description: title,
    state: 'requested',
    openedBy: 'li.wei',
  });

/** Returns their ids by route path. */
export const seed = async (world, word) => {
  const { store, scopeOf, clock } = world;
  const [scope, shared] = [scopeOf('lead'), common(world)];
  const check = await store.healthChecks.create(scope, {
    ...shared,
    contract: 'acme-secret',
    key: 'seed',
    state: 'sent',
    sentTo: 'acme',
    customerName: word,
    from: clock.now,
    sites: ['acme-only'],
    checklist: [],
    results: [],
    actions: [],
  });
  await store.healthCheckPlans.create(scope, {
    ...shared,
    ...defaultPlan,
    id: 'acme-secret',
    since: clock.now,
    missed: [],
  });
  await store.capacitySeries.create(scope, {
    ...shared,
    id: 'acme-only.disk',
    site: 'acme-only',
    resource: 'disk',
    leadDays: 30,
    samples: [],
    alarms: 0,
  });
  return {
    '/v1/health-checks/:no': check.no,
    '/v1/health-check-plans/:id': 'acme-secret',
    '/v1/capacity-forecasts/:id': 'acme-only.disk',
    '/v1/sites/acme-only/capacity/:resource': 'disk',
    '/v1/customizations/:no': (await aCustomization(world, word)).no,
  };
};

const pathOf =
  (route) =>
  ({ records }) =>
    route
      .split(' ')[1]
      .replace('/sites/:id', '/sites/acme-only')
      .replace(/^(.*\/):\w+/, (before, start) => start + records[before]);

const row = (route, bohai, other, body?) => ({
  route,
  path: pathOf(route),
  bohai,
  other,
  ...(body && { call: { body } }),
});

const estimate = { hours: 1, product: 'erp', dueOn: '2030-01-01', note: 'ours' };

export const tenancyRows = [
  ...['health-checks/:no', 'health-check-plans/:id', 'capacity-forecasts/:id', 'customizations/:no'].flatMap(
    (one) => [row(`GET /v1/${one.split('/')[0]}`, [200], [200]), row(`GET /v1/${one}`, [404], [404])],
  ),
  row('PUT /v1/health-check-plans/:id', [403], [404], {}),
  row('POST /v1/health-checks', [403], [404], { contract: 'acme-secret' }),
  row('POST /v1/health-checks/:no/actions', [403], [404], {
    site: 'acme-only',
    item: 'disk',
    kind: 'ticket',
  }),
  row('POST /v1/health-checks/:no/measure', [403], [404], { action: 'A-1001' }),
  row('PUT /v1/sites/:id/capacity/:resource', [403], [404], {}),
  row('POST /v1/sites/:id/capacity/:resource/samples', [403], [404], { samples: [{ value: 1 }] }),
  row('POST /v1/customizations', [422], [422], { site: 'acme-only', title: 'ours', description: 'ours' }),
  row('POST /v1/customizations/:no/estimate', [403], [404], estimate),
  row('POST /v1/customizations/:no/deliver', [403], [404], { note: 'ours' }),
  row('POST /v1/customizations/:no/agree', [403], [404], { via: 'phone' }),
  row('POST /v1/customizations/:no/withdraw', [403], [404], { reason: 'for us' }),
  row('POST /v1/interface-changes', [403], [403, 422], {
    interfaces: ['acme-mes'],
    version: '2',
    risk: 'normal',
    reason: 'for us',
    impact: 'none',
    rollbackPlan: 'none',
  }),
];

const none = (why, ...routes) => Object.fromEntries(routes.map((route) => [route, { none: why }]));

const replacing = (path, stream, field) => ({
  change: async ({ world }) => {
    await world.as('lead', 'PUT', `${path}?reason=first`, { body: { [field]: 5 } });
    return {
      path,
      by: 'lead',
      file: { raw: JSON.stringify({ [field]: 6 }), type: 'application/json' },
      stream,
    };
  },
});

export const reasons = {
  ...none(
    'it only creates a record',
    'POST /v1/health-checks',
    'POST /v1/health-checks/:no/actions',
    'POST /v1/customizations',
    'POST /v1/interface-changes',
  ),
  ...none(
    'it records a measurement',
    'POST /v1/health-checks/:no/measure',
    'POST /v1/sites/:id/capacity/:resource/samples',
  ),
  'PUT /v1/health-check-plans/:id': replacing(
    '/v1/health-check-plans/acme-2026',
    'health-check-plan/acme-2026',
    'graceDays',
  ),
  'PUT /v1/sites/:id/capacity/:resource': replacing(
    '/v1/sites/acme-shanghai/capacity/disk',
    `${capacitySeries.name}/acme-shanghai.disk`,
    'leadDays',
  ),
  ...none(
    'the customer signs it',
    'POST /v1/customizations/:no/estimate',
    'POST /v1/customizations/:no/deliver',
  ),
  'POST /v1/customizations/:no/agree': { none: 'it says how the customer agreed' },
  'POST /v1/customizations/:no/withdraw': {
    change: async ({ world }) => {
      const { no } = await aCustomization(world, crypto.randomUUID());
      return {
        path: `/v1/customizations/${no}/withdraw`,
        by: 'lead',
        fields: {},
        stream: `customization/${no}`,
      };
    },
  },
};
