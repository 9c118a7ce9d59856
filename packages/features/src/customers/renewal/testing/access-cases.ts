export const seed = async ({ store, scopeOf, clock }, remark) => {
  const { no } = await store.renewals.create(scopeOf('lead'), {
    customer: 'acme',
    contract: 'acme-secret',
    next: 'acme-next',
    from: '2027-01-01',
    to: '2027-12-31',
    fee: 1,
    currency: 'CNY',
    onPaper: false,
    state: 'refused',
    remark,
    openedAt: clock.now,
  });
  return { '/v1/renewals/:no': no };
};

const ofContract = ['', '/withdraw', '/request'].map((step) => `POST /v1/contracts/:id/renewal${step}`);
const ofCustomer = ['', '/remove'].map((step) => `POST /v1/customers/:id/loss${step}`);

const row = (route, id, bohai) => ({
  route,
  path: () => route.split(' ')[1].replace(/:\w+/, id),
  bohai: [bohai],
  other: [404],
});

export const tenancyRows = [
  { route: 'GET /v1/renewals', path: () => '/v1/renewals', bohai: [200], other: [200] },
  row('GET /v1/renewals/:no', 'RN-1001', 404),
  row('GET /v1/contracts/:id/renewal', 'acme-secret', 404),
  ...ofContract.map((route) => row(route, 'acme-secret', 403)),
  ...['GET /v1/customers/:id/loss', ...ofCustomer].map((route) => row(route, 'nobody', 403)),
];

export const reasons = Object.fromEntries(
  [...ofContract, ...ofCustomer].map((route) => [route, { none: 'it is the vendor’s own record' }]),
);
