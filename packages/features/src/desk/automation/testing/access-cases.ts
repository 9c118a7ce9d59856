/** Request types, rules and saved views in the tenancy and reason tests. */
const samples = [
  ['requestTypes', 'request-type', { type: 'question', fields: [], active: false }],
  [
    'ticketRules',
    'ticket-rule',
    {
      on: ['opened'],
      conditions: {},
      actions: { tags: ['udi'] },
      active: false,
      subject: 'event',
      wholeWords: true,
    },
  ],
];

const create = (world, collection, values) =>
  world.store[collection].create(world.scopeOf('lead'), { ...values, openedAt: world.clock.now });

export const seed = async (world, name) => {
  const view = {
    name,
    path: '/tickets',
    search: {},
    customer: 'acme',
    owner: 'li.wei',
    shared: true,
    active: true,
  };
  const numbers = { '/v1/saved-views/:no': (await create(world, 'savedViews', view)).no };
  for (const [collection, type, values] of samples)
    numbers[`/v1/${type}s/:no`] = (await create(world, collection, { ...values, name })).no;
  return numbers;
};

const row = (route, bohai, other) => {
  const [method, template] = route.split(' ');
  const path = ({ records }) => template.replace(':no', records[template.replace(/:no.*/, ':no')]);
  return { route, path, ...(method === 'POST' && { call: { body: {} } }), bohai: [bohai], other: [other] };
};

export const tenancyRows = [
  row('GET /v1/request-types', 200, 200),
  row('POST /v1/request-types', 403, 422),
  row('POST /v1/request-types/:no/replace', 403, 404),
  row('GET /v1/ticket-rules', 403, 200),
  row('GET /v1/ticket-rules/:no', 403, 404),
  row('POST /v1/ticket-rules', 403, 422),
  row('POST /v1/ticket-rules/preview', 403, 200),
  row('POST /v1/ticket-rules/:no/replace', 403, 404),
  row('GET /v1/saved-views', 200, 200),
  row('POST /v1/saved-views', 422, 422),
  row('POST /v1/saved-views/:no/delete', 404, 404),
];

const replacing = ([collection, type, values]) => ({
  change: async ({ world }) => {
    const { no } = await create(world, collection, { ...values, name: 'before' });
    return {
      path: `/v1/${type}s/${no}/replace`,
      by: 'lead',
      fields: { ...values, name: 'after' },
      stream: `${type}/${no}`,
    };
  },
});

export const reasons = {
  'POST /v1/request-types': { none: 'it only creates a record' },
  'POST /v1/request-types/:no/replace': replacing(samples[0]),
  'POST /v1/ticket-rules': { none: 'it only creates a record' },
  'POST /v1/ticket-rules/:no/replace': replacing(samples[1]),
  'POST /v1/ticket-rules/preview': { none: 'it changes nothing' },
  'POST /v1/saved-views': { none: 'a view is only a bookmark' },
  'POST /v1/saved-views/:no/delete': { none: 'a view is only a bookmark' },
};
