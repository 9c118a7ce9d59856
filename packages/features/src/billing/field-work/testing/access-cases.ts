/** Acme's visit, remote session and diagnosis, and their rows in the tenancy and reason tests. */

import { aBody } from '../../../testing/tenant.ts';
import { sessionBodies, visitBodies } from '../model.ts';

const paths = { visits: 'visits', remoteSessions: 'remote-sessions' };

const create = async ({ store, scopeOf, clock }, collection, ticket, purpose, more) => {
  const { id } = await store[collection].create(scopeOf('lead'), {
    id: `${ticket}-${collection === 'visits' ? 'V' : 'R'}1`,
    ticket,
    purpose,
    engineer: 'li.wei',
    customer: 'acme',
    site: 'acme-shanghai',
    openedAt: clock.now,
    requests: [],
    outbox: [],
    tool: 'ToDesk',
    requestedAt: clock.now,
    checklist: [],
    ...more,
  });
  return id;
};

const seedDiagnosis = async ({ as }, note) => {
  const body = { site: 'acme-shanghai', module: 'quality', symptom: 'other', note };
  return (await as('acme', 'POST', '/v1/diagnoses', { body })).json.id;
};

/** Returns their ids by route path. */
export const seed = async (world, word, ticket) => ({
  '/v1/visits/:id': await create(world, 'visits', ticket, word, { state: 'cancelled' }),
  '/v1/remote-sessions/:id': await create(world, 'remoteSessions', ticket, word, { state: 'cancelled' }),
  '/v1/diagnoses/:id': await seedDiagnosis(world, word),
});

const refused = { bohai: [403, 404], other: [403, 404] };
const one = (method, base, rest = '') => ({
  route: `${method} ${base}${rest}`,
  path: ({ records }) => `${base.replace(':id', records[base])}${rest}`,
  ...(method === 'POST' && { call: { body: {} } }),
  ...refused,
});

const steps = { 'visits': Object.keys(visitBodies), 'remote-sessions': Object.keys(sessionBodies) };

const own = (route, bohai) => ({
  route,
  path: () => route.split(' ')[1],
  ...(route.startsWith('POST') && { call: { body: {} } }),
  bohai: [bohai],
  other: [403],
});

/** They take a signed token, not a key; `chat.flow.test.ts` tests them. */
export const widgetRoutes = [
  'GET widget.js',
  'GET frame',
  'POST session',
  'GET chat',
  'POST messages',
  'POST widget-pictures',
].map((route) => route.replace(' ', ' /hooks/widget/:tenant/:id/'));

export const tenancyRows = [
  own('GET /v1/chat', 200),
  own('POST /v1/chat/messages', 422),
  own('GET /v1/diagnoses', 200),
  own('POST /v1/diagnoses', 422),
  one('GET', '/v1/visits/:id', '/price'),
  one('POST', '/v1/visits/:id', '/price'),
  one('GET', '/v1/diagnoses/:id'),
  one('POST', '/v1/diagnoses/:id', '/ticket'),
  { route: 'GET /v1/tickets/:no/diagnoses', path: ({ no }) => `/v1/tickets/${no}/diagnoses`, ...refused },
  ...Object.entries(steps).flatMap(([path, names]) => [
    { route: `GET /v1/${path}`, path: () => `/v1/${path}`, bohai: [200], other: [200] },
    {
      route: `POST /v1/tickets/:no/${path}`,
      path: ({ no }) => `/v1/tickets/${no}/${path}`,
      call: { body: {} },
      ...refused,
    },
    one('GET', `/v1/${path}/:id`),
    ...names.map((name) => one('POST', `/v1/${path}/:id`, `/${name}`)),
  ]),
];

const withReason = (collection, step, more, fields = {}, byCustomer = false) => ({
  change: async ({ world }) => {
    const { no } = (await world.as('agent', 'POST', '/v1/tickets', { body: aBody() })).json;
    const id = await create(world, collection, no, 'a purpose', more);
    const grant = { role: 'customer', customer: 'acme', person: 'li.wei', name: id };
    const by = byCustomer
      ? await world.store.keys.create(world.scopeOf('lead'), {
          ...grant,
          expiresAt: world.clock.now + 86_400_000,
        })
      : 'lead';
    const path = paths[collection];
    return { path: `/v1/${path}/${id}/${step}`, by, fields, stream: `${path.slice(0, -1)}/${id}` };
  },
});

const stamp = { at: 0, enteredAt: 0 };
const report = {
  ...Object.fromEntries(
    ['visit', 'ticket', 'title', 'customerName', 'siteName', 'engineerName', 'purpose', 'summary'].map(
      (name) => [name, name],
    ),
  ),
  requestedAt: 0,
  checkIn: stamp,
  checkOut: stamp,
  checklist: [],
};

export const reasons = {
  ...Object.fromEntries(
    [
      ...widgetRoutes.filter((route) => route.startsWith('POST')),
      'POST /v1/chat/messages',
      'POST /v1/diagnoses',
      'POST /v1/diagnoses/:id/ticket',
    ].map((route) => [route, { none: 'a customer’s request' }]),
  ),
  ...Object.fromEntries(
    Object.entries(steps).flatMap(([path, names]) => [
      [`POST /v1/tickets/:no/${path}`, { none: 'it only creates a record' }],
      ...names.map((name) => [`POST /v1/${path}/:id/${name}`, { none: 'a step of the work' }]),
    ]),
  ),
  'POST /v1/remote-sessions/:id/cancel': withReason('remoteSessions', 'cancel', { state: 'requested' }),
  'POST /v1/visits/:id/cancel': withReason('visits', 'cancel', { state: 'dispatched' }),
  'POST /v1/visits/:id/reassign': withReason(
    'visits',
    'reassign',
    { state: 'dispatched' },
    { engineer: 'zhao.min' },
  ),
  'POST /v1/visits/:id/revise': withReason(
    'visits',
    'revise',
    { state: 'reported', report },
    { summary: 'More' },
  ),
  'POST /v1/visits/:id/dispute': withReason('visits', 'dispute', { state: 'reported', report }, {}, true),
};
