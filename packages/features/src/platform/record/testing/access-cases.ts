/** Sample records, and their rows in the tenancy, permission and reason tests, for every standard record type. */
import { statesOf } from '@perennial/domain/platform/record/define';
import { standardTypes } from '../../../record-types.ts';

const sampleOf = ({ fields }, contract, text) => {
  const byKind = {
    contract,
    text,
    customer: 'acme',
    person: 'li.wei',
    boolean: true,
    date: '2026-12-31',
    bilingual: { zh: text, en: text },
  };
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      field.values?.[0] ?? field.min ?? byKind[field.kind],
    ]),
  );
};

const create = (world, collection, type, contract, text) =>
  world.store[collection].create(world.scopeOf('lead'), {
    ...sampleOf(type, contract, text),
    customer: 'acme',
    state: statesOf(type)[0],
    openedAt: world.clock.now,
    openedBy: 'li.wei',
  });

const nextState = (type) => type.transitions[statesOf(type)[0]][0];

/** Creates one record of Acme's for each type. Returns their numbers by route path. */
export const seed = async (world, secretWord) => {
  const numbers = {};
  for (const [collection, type] of standardTypes)
    numbers[`/v1/${type.path}/:no`] = (await create(world, collection, type, 'acme-secret', secretWord)).no;
  return numbers;
};

export const tenancyRows = standardTypes.flatMap(([, type]) => {
  const all = `/v1/${type.path}`;
  const one = ({ records }) => `${all}/${records[`${all}/:no`]}`;
  // Which of the two refusals a role gets is checked in the access matrix.
  const refused = { bohai: [403, 404], other: [403, 404] };
  const body = sampleOf(type, 'acme-secret', 'ours');
  return [
    { route: `GET ${all}`, path: () => all, bohai: [200, 403], other: [200, 403] },
    { route: `GET ${all}/:no`, path: one, ...refused },
    {
      route: `POST ${all}/:no`,
      path: one,
      call: { body: { state: nextState(type), reason: 'for us' } },
      ...refused,
    },
    // Last, because the other vendor's own record would get the same number as Acme's.
    {
      route: `POST ${all}`,
      path: () => all,
      call: { body },
      bohai: [403, 404, 422],
      // Without a contract, the other vendor adds a record of its own.
      other: Object.values(body).includes('acme-secret') ? refused.other : [201, 403],
    },
  ];
});

export const reasons = Object.fromEntries(
  standardTypes.flatMap(([collection, type]) => [
    [`POST /v1/${type.path}`, { none: 'it only creates a record' }],
    [
      `POST /v1/${type.path}/:no`,
      {
        change: async ({ world }) => {
          const { no } = await create(world, collection, type, 'acme-2026', crypto.randomUUID());
          return {
            path: `/v1/${type.path}/${no}`,
            by: 'lead',
            fields: { state: nextState(type) },
            stream: `${type.name}/${no}`,
          };
        },
      },
    ],
  ]),
);
