/** The rows of retention in the tenancy and reason tests. */

const root = '/v1/retention';
const changed = { by: 'administrator', stream: 'retention/north', fields: {} };

export const tenancyRows = [
  ...[root, `${root}/preview`].map((path) => ({
    route: `GET ${path}`,
    path: () => path,
    bohai: [403],
    other: [200],
  })),
  ...[root, `${root}/hold`, `${root}/release`].map((path) => ({
    route: `POST ${path}`,
    path: () => path,
    call: { body: {} },
    bohai: [403],
    other: [403, 422],
  })),
];

export const reasons = {
  [`POST ${root}`]: { change: async () => ({ ...changed, path: root, fields: { deliveries: 90 } }) },
  [`POST ${root}/hold`]: { change: async () => ({ ...changed, path: `${root}/hold` }) },
  [`POST ${root}/release`]: {
    change: async ({ world }) => {
      await world.store.retention.placeHold(world.scopeOf('administrator'), 'test');
      return { ...changed, path: `${root}/release` };
    },
  },
};
