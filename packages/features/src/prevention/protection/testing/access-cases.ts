/** A drill and a security review of Acme's, and the rows of their routes in the tenancy and reason tests. */
import { drillSettings } from '../../backup-policy/model.ts';

export const someDrillSettings = {
  scratch: '/srv/drills',
  binaries: '/usr/lib/postgresql/15/bin',
  database: 'erp',
  heartbeat: { query: 'SELECT max(at) FROM heartbeat', every: '1m' },
  checks: [{ id: 'lots', name: 'Lots', query: 'SELECT count(*) > 0 FROM lot' }],
};

const aDrill = ({ store, scopeOf, clock }, site, siteName) => {
  const target = { ms: 60_000, source: 'policy' };
  return store.drills.create(scopeOf('lead'), {
    customer: 'acme',
    site,
    siteName,
    state: 'awaitingApproval',
    steps: [],
    openedAt: clock.now,
    openedBy: 'li.wei',
    plan: { ...drillSettings.parse(someDrillSettings), stanza: 'erp', timeZone: 'UTC' },
    targets: { rpo: target, rto: target },
  });
};

/** Returns what stands for the parameter of each path. */
export const seed = async (world, word) => {
  const [{ store }, scope, openedAt] = [world, world.scopeOf('lead'), world.clock.now];
  const review = await store.securityReviews.create(scope, {
    customer: 'acme',
    site: 'acme-only',
    state: 'awaitingDecisions',
    checks: [],
    round: 0,
    openedAt,
    accounts: [{ name: word, detail: '', flags: [] }],
  });
  await store.advisories.create(scope, {
    id: 'TEST-1',
    modifiedAt: 0,
    aliases: [],
    summary: '',
    severity: 'low',
    affected: [],
    openedAt,
  });
  return {
    '/v1/drills/:no': (await aDrill(world, 'acme-only', word)).no,
    '/v1/security-reviews/:no': review.no,
    '/v1/advisories/:id': 'TEST-1',
  };
};

const row = (route, bohai, other, body?) => ({
  route,
  bohai: [bohai],
  other: [other],
  ...(body && { call: { body } }),
  path: ({ records }) =>
    route
      .split(' ')[1]
      .replace(/^\/v1\/[\w-]+\/:\w+/, (one) => one.replace(/:\w+/, records[one] ?? 'acme-only')),
});

const targets = { rpo: '1h', rto: '4h' };

export const tenancyRows = [
  row('GET /v1/site-backups', 200, 200),
  row('GET /v1/sites/:id/backups', 404, 404),
  row('POST /v1/sites/:id/backups', 404, 404, { status: 'ok', finishedAt: '2026-01-01T00:00:00Z' }),
  row('PUT /v1/sites/:id/backup-policy', 403, 404, targets),
  row('POST /v1/sites/:id/backup-policy/token', 403, 404),
  row('GET /v1/drills', 200, 200),
  row('GET /v1/drills/:no', 404, 404),
  row('POST /v1/drills/:no/cancel', 403, 404, { reason: 'for us' }),
  row('POST /v1/sites/:id/drills', 403, 404, {}),
  row('POST /v1/sites/:id/manual-drills', 403, 404, {}),
  row('GET /v1/sites/:id/security-policy', 403, 404),
  row('PUT /v1/sites/:id/security-policy', 403, 404, {}),
  row('POST /v1/sites/:id/security-reviews', 403, 404),
  row('POST /v1/sites/:id/security-incidents', 403, 404, {}),
  row('GET /v1/security-reviews', 403, 200),
  row('GET /v1/security-reviews/:no', 403, 404),
  row('POST /v1/security-reviews/:no/decisions', 403, 404, {}),
  row('GET /v1/advisories', 403, 200),
  row('GET /v1/advisories/:id', 403, 404),
  row('POST /v1/advisories', 403, 200, []),
  row('POST /v1/advisories/:id/send', 403, 404, {}),
  row('POST /v1/advisories/:id/withdraw', 403, 404, {}),
];

let turns = 0;

const policyChange = (name, settings) => ({
  change: async ({ world }) => {
    const path = `/v1/sites/acme-shanghai/${name}`;
    await world.as('lead', 'PUT', path, { body: { ...settings(1), reason: 'agreed' } });
    turns += 1;
    return { path, by: 'lead', fields: settings(turns + 1), stream: `${name}/acme-shanghai` };
  },
});

const makes = { none: 'it only creates a record' };

export const reasons = {
  'PUT /v1/sites/:id/backup-policy': policyChange('backup-policy', (retentionDays) => ({
    ...targets,
    retentionDays,
  })),
  'PUT /v1/sites/:id/security-policy': policyChange('security-policy', (everyDays) => ({ everyDays })),
  'POST /v1/drills/:no/cancel': {
    change: async ({ world }) => {
      turns += 1;
      const { no } = await aDrill(world, `site-${turns}`, 'Site');
      return { path: `/v1/drills/${no}/cancel`, by: 'lead', fields: {}, stream: `drill/${no}` };
    },
  },
  'POST /v1/sites/:id/backups': { none: 'it only adds evidence' },
  'POST /v1/sites/:id/drills': makes,
  'POST /v1/sites/:id/manual-drills': makes,
  'POST /v1/sites/:id/security-reviews': makes,
  'POST /v1/sites/:id/security-incidents': makes,
  'POST /v1/security-reviews/:no/decisions': { none: 'the decisions take effect by a signature' },
  'POST /v1/advisories/:id/send': { none: 'it only sends mail' },
  'POST /v1/advisories/:id/withdraw': {
    none: 'it is the vendor’s own advisory, and its readers get the note',
  },
  'POST /v1/sites/:id/backup-policy/token': { none: 'it only replaces a secret' },
  'POST /hooks/backup/:tenant/:site/:token': { none: 'it only adds evidence' },
  'POST /v1/advisories': { none: 'it stores what the advisory’s publisher says' },
};
