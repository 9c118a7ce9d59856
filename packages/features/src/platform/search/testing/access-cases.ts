import type { TenancyRow } from '../../../testing/tenancy-row.ts';

export const tenancyRows: TenancyRow[] = [
  {
    route: 'GET /v1/search',
    path: ({ no }) => `/v1/search?q=only+for+acme+${no}`,
    bohai: [200],
    other: [200],
  },
  {
    route: 'POST /v1/tickets/import',
    path: () => '/v1/tickets/import',
    call: { body: { tickets: [] } },
    bohai: [403],
    other: [200],
  },
  { route: 'GET /v1/ticket-imports', path: () => '/v1/ticket-imports', bohai: [403], other: [200] },
  {
    route: 'POST /v1/ticket-imports/withdraw',
    path: () => '/v1/ticket-imports/withdraw',
    call: { body: { importId: 'old', reason: 'mistake' } },
    bohai: [403],
    other: [404],
  },
  { route: 'GET /v1/ticket-export', path: () => '/v1/ticket-export', bohai: [403], other: [200] },
  {
    route: 'GET /v1/ticket-export/attachments/:sha256',
    path: ({ sha256 }) => `/v1/ticket-export/attachments/${sha256}`,
    bohai: [403],
    other: [404],
  },
];
