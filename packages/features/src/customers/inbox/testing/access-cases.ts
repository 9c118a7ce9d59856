const key = 'ticket/T-1001/take/P1';

export const tenancyRows = [
  { route: 'GET /v1/inbox', path: () => '/v1/inbox?customer=acme&days=366', bohai: [200], other: [200] },
  {
    route: 'POST /v1/inbox/snooze',
    path: () => '/v1/inbox/snooze',
    call: { body: { key, until: null } },
    bohai: [404],
    other: [404],
  },
  {
    route: 'POST /v1/inbox/dismiss',
    path: () => '/v1/inbox/dismiss',
    call: { body: { key } },
    bohai: [404],
    other: [404],
  },
];

export const reasons = {
  'POST /v1/inbox/snooze': { none: 'it changes no record' },
  'POST /v1/inbox/dismiss': { none: 'it changes no record' },
};
