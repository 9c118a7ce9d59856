/** Routes of migrations, asked by those they do not belong to. */

import type { TenancyRow } from '../../../testing/tenancy-row.ts';
import { postedMigrationCommands } from '../api/command.ts';

const reason = { reason: 'for us' };
const heldRow = { table: 'items', chunk: 1, ordinal: 1 };
const runBodies: Record<string, unknown> = {
  'pause': reason,
  'abort': reason,
  'rollback': reason,
  'edit-plan': { plan: 'version: 1', ...reason },
  'accept-risk': { finding: 'f' },
  'cutover': { checklist: [] },
  'add-issue': { ticket: 'T-1' },
  'quarantine/fix': { row: heldRow, values: { a: 'b' }, ...reason },
  'quarantine/retry': { rows: [heldRow], ...reason },
  'quarantine/waive': { rows: [heldRow], ...reason },
};
export const tenancyRows: TenancyRow[] = [
  ...[
    ...postedMigrationCommands,
    'accept-risk',
    'edit-plan',
    'reload',
    'prove',
    'quarantine/fix',
    'quarantine/retry',
    'quarantine/waive',
  ].map(
    (name): TenancyRow => ({
      route: `POST /v1/migrations/:no/${name}`,
      path: ({ migration }) => `/v1/migrations/${migration}/${name}`,
      call: { body: runBodies[name] ?? {} },
      bohai: [403],
      other: [404],
    }),
  ),
  ...['', '/plan', '/progress', '/report', '/quarantine', '/later-writes'].map(
    (what): TenancyRow => ({
      route: `GET /v1/migrations/:no${what}`,
      path: ({ migration }) => `/v1/migrations/${migration}${what}`,
      bohai: ['/quarantine', '/later-writes'].includes(what) ? [403] : [404],
      other: [404],
    }),
  ),
  { route: 'GET /v1/migration-uploads', path: () => '/v1/migration-uploads', bohai: [403], other: [200] },
  {
    route: 'POST /v1/migration-uploads',
    path: () => '/v1/migration-uploads',
    call: { body: {} },
    bohai: [403],
    other: [422],
  },
  {
    route: 'POST /v1/migration-uploads/:id/remove',
    path: () => '/v1/migration-uploads/old/remove',
    call: { body: reason },
    bohai: [403],
    other: [404],
  },
  { route: 'GET /v1/migrations', path: () => '/v1/migrations?customer=acme', bohai: [200], other: [200] },
  ...['', '/check', '/introspect', '/sample', '/preview', '/draft', '/draft-target'].map(
    (what): TenancyRow => ({
      route: `POST /v1/migrations${what}`,
      path: () => `/v1/migrations${what}`,
      call: { body: {} },
      bohai: [403],
      // Their lead's key is nobody who could be an author.
      other: what === '' ? [403] : [422],
    }),
  ),
];
