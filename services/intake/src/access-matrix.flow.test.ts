/** Procedure x role x tenant, generated from the routes: what HTTP answers is what the policy says. */

import { randomBytes } from 'node:crypto';
import { customerRow, personRow } from '@perennial/domain/customers/register/schema';
import { type Action, type Asker, may } from '@perennial/domain/platform/access/policy';
import { isCustomerRole, type Role, roles, systemActor } from '@perennial/domain/scope/rules';
import { sealOnce } from '@perennial/features/platform/audit/actions/sealer';
import { aRun, aSpec } from '@perennial/features/quality/revalidation/testing/facts';
import { type Acme, seedAcme } from '@perennial/features/testing/acme';
import { chooseSettings } from '@perennial/features/testing/settings';
import { auditGrant, morning, openWorld, type World } from '@perennial/features/testing/world';
import { createLogger } from '@perennial/service-kit/logger';
import { type Declared, declaredIn } from '@perennial/service-kit/may-declare';
import { afterAll, beforeAll, expect, test } from 'vitest';

/** Everything the paths name belongs to Acme, or to its vendor. */
const sides = ['own', 'other customer', 'other vendor'] as const;
type Side = (typeof sides)[number];

/** Whose a named record is, where it is not the customer's. */
const vendors = new Set([
  'GET /v1/calendars/:id',
  'GET /v1/calendars/:id/ics',
  'GET /v1/calendars/:id/impact',
  'POST /v1/calendars/:id/holidays',
  'DELETE /v1/keys/:id',
  'POST /v1/keys/:id/rotate',
  'POST /v1/webhooks/:id/rotate-secret',
  'DELETE /v1/audit-grants/:id',
  'POST /v1/agents/:id/revoke',
  'POST /v1/security-events/:id/review',
  'GET /v1/people/:id/roles',
  'POST /v1/people/:id/roles',
  'POST /v1/people/:id/roles/:grant/revoke',
  'GET /v1/people/:id/erase',
  'POST /v1/people/:id/erase',
  'POST /v1/people/:id/erase/confirm',
  'POST /v1/people/:id/erase/cancel',
  'GET /v1/people/:id/erase/review',
  'POST /v1/people/:id/erase/review',
  'GET /v1/releases/:id',
  'GET /v1/releases/:id/junit',
  'GET /v1/releases/:id/artefacts',
  'GET /v1/releases/:id/compatibility',
]);
/** The sample belongs to no ticket, is internal, affects no site or is a third customer, so a customer's user never finds it. */
const staffOnly = new Set([
  'GET /v1/advisories/:id',
  'GET /v1/customers/:id/account',
  'GET /v1/customers/:id/ledger',
  'GET /v1/customers/:id/payments',
  'GET /v1/attachments/:sha256',
  'GET /v1/articles/:no',
  'GET /v1/articles/:no/images/:sha256',
  'POST /v1/articles/:no/solved',
]);
/** The name is one of a closed list and belongs to nobody. */
const nobodys = new Set([
  'GET /v1/registers/:name',
  'PUT /v1/registers/:name',
  'POST /v1/registers/:name/import',
  // Asked for without its reason: nobody is told whether it is there.
  'DELETE /v1/secrets/:name',
  'DELETE /v1/senders/:id',
  'DELETE /v1/channels/:id',
  'DELETE /v1/identity-providers/:name',
  // A body that does not do: nothing is looked up.
  'PUT /v1/identity-providers/:name',
  'PUT /v1/channels/:id',
  'POST /v1/keys/:id/authorisation',
  'PUT /v1/monitor-templates/:id',
  'PUT /v1/metric-mappings/:id',
  ...['overrides', 'overrides/cancel', 'swaps'].map((name) => `POST /v1/on-call/:id/${name}`),
  'DELETE /v1/registers/:name/:id',
  'POST /v1/releases/:id/withdraw',
  'POST /v1/migration-uploads/:id/remove',
]);
/** Of the caller alone, and no key has one. */
const ownOnly = new Set(['DELETE /v1/sessions/:id', 'POST /v1/training/:id/confirm']);

const queries: Record<string, string> = {
  'GET /v1/contracts/:id/diff': '?from=1&to=1',
  'GET /v1/tickets/:no/explain': '?clock=response',
};

const master = randomBytes(32);
const secrets = new Map<string, string>();
let world: World;
let acme: Acme;
let event = '';
let grant = '';

const bound = (role: Role, side: Side): { tenant: string; customer?: string } => ({
  tenant: side === 'other vendor' ? 'south' : 'north',
  ...(isCustomerRole(role) ? { customer: side === 'other customer' ? 'bohai' : 'acme' } : {}),
});

/** Evidence of a manual step, and of a requirement's test. */
const addReportedFiles = async (): Promise<void> => {
  const [{ store }, scope] = [world, world.scopeOf('lead')];
  const reported = {
    by: { id: 'li.wei', name: 'Li Wei' },
    files: [{ sha256: acme.sha256, name: 'scan', bytes: 1 }],
  };
  const results = [{ id: 'install', verdict: 'passed', evidence: 'done', reported }];
  await store.siteUpgrades.noteEvidence(
    { tenant: 'north', upgrade: acme.upgrade, site: 'fleet-one' },
    { attempt: 1, what: 'run install', at: morning, results },
  );
  const { upgrade, site: target } = await store.revalidations.get(scope, 'RV-1001');
  await store.testRuns.create(
    scope,
    aRun(aSpec('only-for-acme', 'high'), ['passed'], { upgrade, target, reported }),
  );
};

beforeAll(async () => {
  world = await openWorld(() => ({ master }));
  acme = await seedAcme(world, 'only-for-acme');
  // With a reason required, a DELETE without one leaves its record for the next caller.
  for (const tenant of ['north', 'south'])
    await chooseSettings(world.store, { feeVisibleTo: 'everybody', optionalReasons: false }, tenant);
  const paper = { customer: 'acme', contract: 'acme-secret', version: 1, name: 'scan', openedAt: morning };
  await world.store.contractPapers.create(world.scopeOf('lead'), { ...paper, sha256: acme.sha256 });
  const site = { id: 'acme-only', customer: 'acme' };
  await world.store.collectorRuns.start(world.scopeOf('lead'), site, undefined, [acme.no]);
  await addReportedFiles();
  // Both vendors have a customer named acme.
  await world.store.registers.put(
    world.scopeOf('lead'),
    'customers',
    [customerRow.parse({ id: 'north-only', name: 'North only' })],
    undefined,
  );
  const clerk = personRow.parse({ id: 'north-clerk', name: 'Clerk', customer: 'north-only' });
  await world.store.registers.put(world.scopeOf('lead'), 'people', [clerk], undefined);
  for (const role of roles)
    for (const side of sides) {
      const { tenant, ...customer } = bound(role, side);
      const scope = { tenant, actor: systemActor, requestId: 'seed' };
      const grant = { role, person: 'li.wei', name: role, expiresAt: morning + 86_400_000, ...customer };
      secrets.set(`${role} ${side}`, (await world.store.keys.create(scope, grant)).secret);
    }
  for (const tenant of ['north', 'south']) {
    const scope = { tenant, actor: systemActor, requestId: 'seed' };
    const { id } = await world.store.auditGrants.create(scope, auditGrant('li.wei', morning));
    if (tenant === 'north') grant = id;
  }
  const found = await world.store.securityEvents.list(world.scopeOf('administrator'), { limit: 1 });
  event = found.items[0]?.id ?? '';
  const seals = { seals: world.store.seals, master, logger: createLogger('intake', 'silent') };
  while ((await sealOnce(seals, 'matrix')) > 0);
});
afterAll(() => world.close());

/** What stands for each parameter, by the path it is in. */
const samples = (): Record<string, string> => ({
  '/v1/tickets/:no': acme.no,
  '/v1/customers/:id': 'north-only',
  '/v1/customers/north-only/people/:person': 'north-clerk',
  [`/v1/tickets/${acme.no}/evidence/:id`]: 'acme-only.1',
  '/v1/check-sets/:no': acme.checkSet,
  '/v1/inbound/:id': acme.inbound.message,
  '/v1/senders/:id': acme.inbound.sender,
  '/v1/calls/:id': acme.inbound.call,
  '/v1/channels/:id': acme.inbound.channel,
  '/v1/articles/:no': acme.article.no,
  [`/v1/articles/${acme.article.no}/images/:sha256`]: acme.article.image,
  '/v1/approvals/:no': acme.approval,
  '/v1/migrations/:no': acme.migration,
  '/v1/migration-uploads/:id': 'old',
  '/v1/upgrades/:no': acme.upgrade,
  [`/v1/upgrades/${acme.upgrade}/sites/:site`]: 'fleet-one',
  [`/v1/upgrades/${acme.upgrade}/sites/fleet-one/tasks/:number`]: '1',
  [`/v1/upgrades/${acme.upgrade}/sites/fleet-one/attachments/:sha256`]: acme.sha256,
  '/v1/revalidations/RV-1001/attachments/:sha256': acme.sha256,
  '/v1/credits/:id': acme.credit,
  '/v1/contracts/:id': 'acme-secret',
  '/v1/contracts/acme-secret/papers/:sha256': acme.sha256,
  '/v1/calendars/:id': 'cn-office',
  '/v1/on-call/:id': 'night',
  '/v1/runs/:id': acme.run,
  '/v1/keys/:id': acme.keyId,
  '/v1/security-events/:id': event,
  '/v1/audit-grants/:id': grant,
  '/v1/people/:id': 'acme.person',
  '/v1/people/acme.person/roles/:grant': 'some',
  '/v1/webhooks/:id': 'acme-hook',
  '/v1/secrets/:name': 'ONLY_ACME',
  '/v1/identity-providers/:name': 'acme-idp',
  '/v1/sessions/:id': 'some',
  '/v1/changes/:no': acme.change,
  [`/v1/changes/${acme.change}/attachments/:sha256`]: acme.sha256,
  ...acme.records,
  '/v1/change-notices/:no': acme.notice,
  '/v1/agents/:id': 'acme-agent',
  '/v1/regulations/:id': 'acme-udi',
  '/v1/regulations/acme-udi/documents/:document': 'manual',
  '/v1/releases/:id': 'erp@1.0.0',
  '/v1/sites/:id': 'acme-only',
  '/v1/sites/acme-only/monitors/:monitor': 'acme-job',
  '/v1/products/:id': 'acme-product',
  '/v1/monitor-templates/:id': 'acme-erp',
  '/v1/registers/:name': 'changes',
  '/v1/registers/changes/:id': 'c-secret',
  '/v1/attachments/:sha256': acme.sha256,
  '/v1/ticket-export/attachments/:sha256': acme.sha256,
  [`/v1/tickets/${acme.no}/attachments/:sha256`]: acme.sha256,
});

const filled = (path: string): string => {
  const [before, param] = /^(.*?\/:\w+)/.exec(path) ?? [];
  if (before === undefined || param === undefined) return path;
  const sample = samples()[before];
  if (sample === undefined) throw new Error(`no sample stands for ${before}: add one of Acme's`);
  return filled(path.replace(before, before.replace(/:\w+$/, sample)));
};

const nameOf = ({ method, path }: Declared): string => `${method} ${path}`;

type Outcome = 403 | 404 | 'through';

const expected = (route: Declared, action: Action, role: Role, side: Side): Outcome => {
  const asker: Asker = { ...bound(role, side), actor: { id: 'li.wei', kind: 'person', role } };
  if (!may(asker, action)) return 403;
  const name = nameOf(route);
  // Neither vendor has one.
  if (name === 'GET /v1/vendor/logo') return 404;
  if (!route.path.includes(':') || nobodys.has(name)) return 'through';
  if (ownOnly.has(name)) return 404;
  if (staffOnly.has(name) && isCustomerRole(role)) return 404;
  if (side === 'other vendor') return 404;
  // This approval is not about money.
  if (name === 'GET /v1/approvals/:no' && role === 'bookkeeper') return 404;
  // They did not open this ticket.
  if (action.startsWith('command:') && (role === 'qa' || role === 'project-manager')) return 403;
  // The customer's owner has not authorised these keys.
  if (name === 'POST /v1/remote-sessions/:id/consent' && side === 'own') return 403;
  if (name.endsWith('/tasks/:number/submit') && isCustomerRole(role) && side === 'own') return 403;
  // The dashboard is the vendor's.
  if (name.startsWith('POST /v1/dashboards/:no') && isCustomerRole(role) && side === 'own') return 403;
  return side === 'other customer' && !vendors.has(name) ? 404 : 'through';
};

const answered = async (route: Declared, role: Role, side: Side): Promise<Outcome | number> => {
  const { status } = await world.app.request(`${filled(route.path)}${queries[nameOf(route)] ?? ''}`, {
    method: route.method,
    headers: {
      'authorization': `Bearer ${secrets.get(`${role} ${side}`)}`,
      'content-type': 'application/json',
    },
    ...(route.method === 'GET' ? {} : { body: '{}' }),
  });
  // Anything else is the handler's: a body that does not do, a workflow that does not answer.
  return status === 403 || status === 404 || status === 500 ? status : 'through';
};

/** Staff see every customer of their vendor: to them there is no other. */
const askers = roles.flatMap((role) =>
  sides.filter((side) => side !== 'other customer' || isCustomerRole(role)).map((side) => ({ role, side })),
);

const parts = [1, 2, 3, 4, 5, 6];

test.each(parts)(
  'every procedure x role x tenant is answered as the policy says, part %i',
  async (part) => {
    const routes = declaredIn(world.app).filter(({ permission }) => typeof permission === 'string');
    expect(routes.length).toBeGreaterThan(50);
    const size = Math.ceil(routes.length / parts.length);
    for (const route of routes.slice((part - 1) * size, part * size)) {
      const { permission } = route;
      if (typeof permission !== 'string') continue;
      const outcomes: string[] = [];
      for (const { role, side } of askers)
        outcomes.push(`${role}, ${side}: ${await answered(route, role, side)}`);
      expect
        .soft(outcomes, nameOf(route))
        .toEqual(
          askers.map(({ role, side }) => `${role}, ${side}: ${expected(route, permission, role, side)}`),
        );
    }
  },
  300_000,
);

test('what is open to everybody says why, and is nothing under /v1', () => {
  const open = declaredIn(world.app).filter(({ permission }) => typeof permission !== 'string');
  expect(open.map(({ path }) => path).sort()).toEqual(
    [
      '/agents/:tenant/:id/messages',
      ...['chat', 'frame', 'messages', 'session', 'widget-pictures', 'widget.js'].map(
        (name) => `/hooks/widget/:tenant/:id/${name}`,
      ),
      '/hooks/wecom-domain/:file',
      '/hooks/wecom/:tenant/:channel',
      '/hooks/wecom/:tenant/:channel',
      '/hooks/cti/:tenant/:id/:token',
      '/hooks/survey/:tenant/:no/:token',
      '/hooks/survey/:tenant/:no/:token',
      '/hooks/outage/:tenant/:token',
      '/hooks/outage/:tenant/:token',
      '/hooks/subscription/:tenant/:token',
      '/hooks/subscription/:tenant/:token',
      '/hooks/ticket/:tenant/:token',
      '/hooks/ticket/:tenant/:token/link-form',
      '/hooks/ticket/:tenant/:token/link-form',
      '/hooks/document/:tenant/:customer/:kind/:no/:token',
      '/hooks/document/:tenant/:customer/:kind/:no/:token/link-form',
      '/hooks/document/:tenant/:customer/:kind/:no/:token/link-form',
      '/hooks/approval/:tenant/:no/:token',
      '/hooks/approval/:tenant/:no/:token/link-form',
      '/hooks/approval/:tenant/:no/:token/link-form',
      '/hooks/on-call/:token/:file',
      '/hooks/heartbeat/:token',
      '/hooks/backup/:tenant/:site/:token',
      '/docs',
      '/healthz',
      '/metrics',
      '/openapi.json',
      '/readyz',
    ].sort(),
  );
});
