/** Routes of upgrades, asked by those they do not belong to. */
import { siteCommands } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { TenancyRow } from '../../../testing/tenancy-row.ts';
import { postedUpgradeCommands } from '../api/command.ts';

const reason = { reason: 'for us' };
const bodies: Record<string, unknown> = {
  pause: reason,
  abort: reason,
  rollback: reason,
  skip: reason,
  'keep': reason,
  'release-writers': reason,
  'accept': { finding: 'f', ...reason },
  'postpone': { until: '2026-01-06' },
  'extend-window': { until: '2026-01-06T00:00:00Z', ...reason },
  'replan': { plan: 'version: 1', ...reason },
};

export const tenancyRows: TenancyRow[] = [
  ...[...postedUpgradeCommands, 'replan'].map(
    (name): TenancyRow => ({
      route: `POST /v1/upgrades/:no/${name}`,
      path: ({ upgrade }) => `/v1/upgrades/${upgrade}/${name}`,
      call: { body: bodies[name] ?? {} },
      bohai: [403],
      other: [404],
    }),
  ),
  ...siteCommands.map(
    (name): TenancyRow => ({
      route: `POST /v1/upgrades/:no/sites/:site/${name}`,
      path: ({ upgrade }) => `/v1/upgrades/${upgrade}/sites/fleet-one/${name}`,
      call: { body: bodies[name] ?? {} },
      bohai: [403],
      other: [404],
    }),
  ),
  ...['', '/plan', '/progress', '/report', '/risks', '/sites'].map(
    (what): TenancyRow => ({
      route: `GET /v1/upgrades/:no${what}`,
      path: ({ upgrade }) => `/v1/upgrades/${upgrade}${what}`,
      bohai: [404],
      other: [404],
    }),
  ),
  {
    route: 'GET /v1/upgrades/:no/sites/:site',
    path: ({ upgrade }) => `/v1/upgrades/${upgrade}/sites/fleet-one`,
    bohai: [404],
    other: [404],
  },
  ...['tasks', 'result-preview', 'attachments/:sha256'].map(
    (what): TenancyRow => ({
      route: `GET /v1/upgrades/:no/sites/:site/${what}`,
      path: ({ upgrade }) =>
        `/v1/upgrades/${upgrade}/sites/fleet-one/${what.replace(':sha256', 'a'.repeat(64))}`,
      bohai: [404],
      other: [404],
    }),
  ),
  {
    route: 'POST /v1/upgrades/:no/sites/:site/tasks/:number/submit',
    path: ({ upgrade }) => `/v1/upgrades/${upgrade}/sites/fleet-one/tasks/1/submit`,
    call: { body: { result: 'passed' } },
    bohai: [404],
    other: [404],
  },
  { route: 'GET /v1/upgrades', path: () => '/v1/upgrades', bohai: [200], other: [200] },
  ...['', '/check'].map(
    (what): TenancyRow => ({
      route: `POST /v1/upgrades${what}`,
      path: () => `/v1/upgrades${what}`,
      call: { body: {} },
      bohai: [403],
      // Their lead's key is nobody who could be an author.
      other: what === '' ? [403] : [422],
    }),
  ),
];
