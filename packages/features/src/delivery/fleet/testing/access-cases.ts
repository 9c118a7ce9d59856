/** Routes of releases, sites and their changes, asked by those they do not belong to. */
import type { TenancyRow } from '../../../testing/tenancy-row.ts';

const steps: Record<string, unknown> = {
  approve: {},
  execute: {},
  verify: { checks: [{ kind: 'data', result: 'pass' }] },
  rollback: { result: 'equal', reason: 'for us' },
  close: {},
  repeat: { reason: 'for us' },
  withdraw: { reason: 'for us' },
  assess: { result: 'effective', note: 'for us' },
};

export const tenancyRows: TenancyRow[] = [
  ...Object.entries(steps).map(
    ([name, body]): TenancyRow => ({
      route: `POST /v1/changes/:no/${name}`,
      path: ({ change }) => `/v1/changes/${change}/${name}`,
      call: { body },
      bohai: [403],
      // A key that names nobody neither asks for signatures, carries out nor enters anything.
      other: [['approve', 'execute', 'repeat'].includes(name) ? 403 : 404],
    }),
  ),
  { route: 'GET /v1/changes', path: () => '/v1/changes?customer=acme', bohai: [200], other: [200] },
  { route: 'POST /v1/changes', path: () => '/v1/changes', call: { body: {} }, bohai: [403], other: [403] },
  {
    route: 'GET /v1/changes/:no/attachments/:sha256',
    path: ({ change, sha256 }) => `/v1/changes/${change}/attachments/${sha256}`,
    bohai: [404],
    other: [404],
  },
  {
    route: 'GET /v1/contracts/:id/source',
    path: () => '/v1/contracts/acme-secret/source',
    bohai: [403],
    other: [404],
  },
  { route: 'GET /v1/contract-template', path: () => '/v1/contract-template', bohai: [403], other: [200] },
  { route: 'GET /v1/changes/:no', path: ({ change }) => `/v1/changes/${change}`, bohai: [404], other: [404] },
  {
    route: 'POST /v1/changes/:no/announce',
    path: ({ change }) => `/v1/changes/${change}/announce`,
    call: { body: {} },
    bohai: [403],
    other: [404],
  },
  {
    route: 'GET /v1/change-notices',
    path: () => '/v1/change-notices?customer=acme',
    bohai: [200],
    other: [200],
  },
  {
    route: 'GET /v1/change-notices/:no',
    path: ({ notice }) => `/v1/change-notices/${notice}`,
    bohai: [404],
    other: [404],
  },
  {
    route: 'POST /v1/change-notices/:no/acknowledge',
    path: ({ notice }) => `/v1/change-notices/${notice}/acknowledge`,
    call: { body: {} },
    bohai: [404],
    other: [404],
  },
  {
    route: 'DELETE /v1/registers/:name/:id',
    path: () => '/v1/registers/freezes/acme-freeze?reason=for+us',
    bohai: [403],
    other: [404],
  },
  { route: 'GET /v1/agents', path: () => '/v1/agents', bohai: [403], other: [200] },
  {
    route: 'POST /v1/agents',
    path: () => '/v1/agents',
    call: { body: { id: 'ours', site: 'acme-only' } },
    bohai: [403],
    other: [422],
  },
  {
    route: 'POST /v1/agents/:id/revoke',
    path: () => '/v1/agents/acme-agent/revoke',
    call: { body: { reason: 'for us' } },
    bohai: [403],
    other: [404],
  },
  { route: 'GET /v1/regulations', path: () => '/v1/regulations', bohai: [200], other: [200] },
  {
    route: 'POST /v1/regulations',
    path: () => '/v1/regulations',
    call: { body: {} },
    bohai: [403],
    other: [403],
  },
  { route: 'GET /v1/regulations/:id', path: () => '/v1/regulations/acme-udi', bohai: [404], other: [404] },
  {
    route: 'POST /v1/regulations/:id/documents/:document/done',
    path: () => '/v1/regulations/acme-udi/documents/manual/done',
    call: { body: { note: 'ours' } },
    bohai: [403],
    other: [404],
  },
  { route: 'GET /v1/fleet', path: () => '/v1/fleet?customer=acme', bohai: [200], other: [200] },
  { route: 'GET /v1/fleet/plan', path: () => '/v1/fleet/plan?customer=acme', bohai: [200], other: [200] },
  {
    route: 'GET /v1/sites/:id/windows',
    path: () => '/v1/sites/acme-only/windows',
    bohai: [404],
    other: [404],
  },
  // Another vendor's own: no release of ours is among them.
  { route: 'GET /v1/releases', path: () => '/v1/releases', bohai: [200], other: [200] },
  { route: 'POST /v1/releases', path: () => '/v1/releases', call: { body: {} }, bohai: [403], other: [422] },
  { route: 'GET /v1/releases/:id', path: () => '/v1/releases/erp@1.0.0', bohai: [200], other: [404] },
  {
    route: 'GET /v1/releases/:id/compatibility',
    path: () => '/v1/releases/erp@1.0.0/compatibility?site=acme-shanghai',
    bohai: [404],
    other: [404],
  },
  {
    route: 'GET /v1/releases/:id/artefacts',
    path: () => '/v1/releases/erp@1.0.0/artefacts',
    bohai: [200],
    other: [404],
  },
  {
    route: 'POST /v1/releases/:id/artefacts',
    path: () => '/v1/releases/erp@1.0.0/artefacts',
    call: { body: {} },
    bohai: [403],
    other: [404],
  },
  {
    route: 'POST /v1/releases/:id/withdraw',
    path: () => '/v1/releases/erp@1.0.0/withdraw',
    call: { body: { reason: 'for us' } },
    bohai: [403],
    other: [404],
  },
];
