const writes = ['', '/remove'].map((step) => `POST /v1/contracts/:id/outside-work${step}`);

export const tenancyRows = ['GET /v1/contracts/:id/outside-work', ...writes].map((route) => ({
  route,
  path: () => route.split(' ')[1].replace(':id', 'acme-secret'),
  bohai: [writes.includes(route) ? 403 : 404],
  other: [404],
}));

export const reasons = Object.fromEntries(
  writes.map((route) => [route, { none: 'it is the vendor’s own record' }]),
);
