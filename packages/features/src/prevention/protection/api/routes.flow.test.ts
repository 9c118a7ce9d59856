import { createLogger } from '@perennial/service-kit/logger';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UseCaseDeps } from '../../../deps.ts';
import { readBasis } from '../../../platform/approval/api/basis/read.ts';
import { runTasks } from '../../../testing/run-tasks.ts';
import { aContract } from '../../../testing/tenant.ts';
import { openWorld, type World } from '../../../testing/world.ts';
import { wantedChecks } from '../../check-set/actions/propose.ts';
import { requestDrill } from '../../drill/actions/request.ts';
import { openDueReview } from '../../security-review/actions/open.ts';
import { runReview } from '../../security-review/actions/run.ts';
import { recoveryFigures } from '../queries/figures.ts';
import { someDrillSettings } from '../testing/access-cases.ts';
import { prepareForDrills } from '../testing/drill-site.ts';

const hour = 3_600_000;
const site = '/v1/sites/acme-shanghai';
let world: World;
let deps: UseCaseDeps;
beforeAll(async () => {
  world = await openWorld();
  for (const id of ['acme-shanghai', 'bohai-tianjin']) await prepareForDrills(world, id);
  const command = async (workflowId, envelope) => void world.given.push({ workflowId, envelope });
  deps = {
    store: world.store,
    now: () => world.clock.now,
    command,
    logger: createLogger('test', 'silent'),
  };
});
afterAll(() => world.close());

const get = async (path) => (await world.as('lead', 'GET', path)).json;
const send = async (path, body, method = 'POST') => (await world.as('lead', method, path, { body })).json;
const ago = (ms) => new Date(world.clock.now - ms).toISOString();
const commandsOf = (no) =>
  world.given.filter(({ workflowId }) => workflowId.endsWith(no)).map(({ envelope }) => envelope);
const decide = async (no, state) => {
  const record = await world.store.approvals.get(world.scopeOf('lead'), no);
  await world.store.approvals.flush({
    workflowId: 'w',
    runId: 'r',
    record: { ...record, state, rev: record.rev + 1 },
    events: [],
    deliveries: [],
  });
};

test('silence, a failure and a late backup make one ticket, which the next good backup ends', async () => {
  expect((await send(`${site}/backups`, { status: 'ok', finishedAt: ago(0) })).errors[0].code).toBe(
    'noPolicy',
  );
  expect((await send(`${site}/backup-policy`, { rpo: '1h', rto: '4h' }, 'PUT')).state).toBe('noEvidence');
  world.clock.now += 2 * hour;
  await runTasks('protection', deps);
  const { ticket } = await get(`${site}/backups`);
  expect(ticket).toMatch(/^T-/);
  expect(await send(`${site}/backups`, { status: 'failed', finishedAt: ago(1_000) })).toMatchObject({
    state: 'failed',
    ticket,
  });
  expect(await send(`${site}/backups`, { status: 'ok', finishedAt: ago(2_000) })).toMatchObject({
    state: 'failed',
    ticket,
  });
  expect((await send(`${site}/backups`, { status: 'ok', finishedAt: ago(-hour) })).errors[0].code).toBe(
    'future',
  );

  const stanza = {
    name: 'erp',
    cipher: 'none',
    status: { code: 0 },
    backup: [{ label: 'F', error: false, timestamp: { stop: world.clock.now / 1_000 } }],
  };
  expect((await send(`${site}/backups`, [stanza, stanza])).errors[0].code).toBe('ambiguous');
  const recovered = await send(`${site}/backups`, [stanza]);
  expect([recovered.problems, recovered.ticket, commandsOf(ticket).map(({ name }) => name)]).toEqual([
    ['notEncrypted'],
    undefined,
    ['cancel'],
  ]);
  expect((await send(`${site}/backups`, [{ ...stanza, cipher: 'aes-256-cbc' }])).state).toBe('ok');
  world.clock.now += 2 * hour;
  await runTasks('protection', deps);
  expect(await get(`${site}/backups`)).toMatchObject({
    state: 'late',
    ticket: expect.not.stringMatching(ticket),
  });
});

test('a drill needs signed scripts, takes the stricter target, and a site has one at a time', async () => {
  await world.store.contracts.put(
    world.scopeOf('lead'),
    aContract('acme', { recovery: { rpo: '15m', rto: '8h' } }),
    { reason: 'agreed' },
  );
  await send(
    `${site}/backup-policy`,
    { rpo: '1h', rto: '4h', stanza: 'erp', drill: someDrillSettings, reason: 'drills' },
    'PUT',
  );
  expect((await send(`${site}/drills`, {})).errors[0].code).toBe('notSigned');
  await decide((await send(`${site}/check-sets`)).approval.no, 'approved');
  const [one, other] = await Promise.all([send(`${site}/drills`, {}), send(`${site}/drills`, {})]);
  expect(one).toMatchObject({
    no: other.no,
    state: 'awaitingApproval',
    targets: { rpo: { ms: hour / 4, source: 'contract' }, rto: { ms: 4 * hour, source: 'policy' } },
  });
});

test('a due drill is requested once, and an overdue one has a ticket until a drill passes', async () => {
  const { store, clock } = world;
  const [scope, start, other] = [world.scopeOf('lead'), clock.now, '/v1/sites/bohai-tianjin'];
  const policy = { rpo: '1h', rto: '4h', stanza: 'erp', drill: someDrillSettings, drillEveryDays: 2 };
  await send(`${other}/backup-policy`, policy, 'PUT');
  const onDay = async (day) => {
    clock.now = start + day * 24 * hour;
    await runTasks('protection', deps);
    const { items } = await store.drills.list(scope, { site: 'bohai-tianjin' });
    return {
      drills: items,
      ticket: await store.tickets.findByFingerprint(scope, 'drill-overdue/bohai-tianjin'),
    };
  };
  const end = (no, state) =>
    store.drillRuns.end(scope, no, (old) => ({
      record: { ...old, state, endedAt: clock.now },
      action: 'ended',
    }));
  expect(await onDay(1)).toEqual({ drills: [], ticket: undefined });
  const unsigned = await onDay(2);
  expect(unsigned).toMatchObject({ drills: [], ticket: { description: expect.stringContaining('签署') } });
  clock.now = start;
  await decide((await send(`${other}/check-sets`)).approval.no, 'approved');
  const [requested] = (await onDay(3)).drills;
  expect(requested).toMatchObject({ state: 'awaitingApproval', openedBy: 'perennial' });
  await end(requested.no, 'cancelled');
  expect(await onDay(20)).toMatchObject({
    drills: [{ state: 'cancelled' }],
    ticket: { no: unsigned.ticket.no },
  });
  const row = await store.registers.get(scope, 'sites', 'bohai-tianjin');
  await end((await requestDrill(deps, scope, row, { metered: true })).no, 'passed');
  await onDay(21);
  expect(commandsOf(unsigned.ticket.no)).toMatchObject([{ name: 'cancel' }]);
  clock.now = start;
});

test('a manual drill is marked, and needs plausible times and a site without an open drill', async () => {
  const path = '/v1/sites/bohai-tianjin/manual-drills';
  const body = {
    outcome: 'passed',
    backup: 'tape 7',
    evidence: 'Counted the lots',
    startedAt: ago(2 * hour),
    endedAt: ago(hour),
    recoveredTo: ago(3 * hour),
  };
  for (const [name, value] of [
    ['endedAt', ago(-hour)],
    ['endedAt', ago(5 * hour)],
    ['recoveredTo', ago(0)],
    ['recoveredTo', undefined],
  ])
    expect((await send(path, { ...body, [name]: value })).errors).toMatchObject([{ path: `/${name}` }]);
  const { no } = await send(path, body);
  expect((await send(path, body)).no).toBe(no);
  expect((await send(path, { ...body, backup: 'tape 8' })).errors[0].code).toBe('drillOpen');
  expect((await get('/v1/drills')).items.filter(({ manual }) => manual)).toMatchObject([
    { no, state: 'awaitingApproval' },
  ]);
  const basis = await readBasis(world.store, world.scopeOf('lead'), { subject: { type: 'drill', id: no } });
  expect(basis.en.flatMap(({ lines }) => lines)).toContain('Counted the lots');
});

test('a stalled WAL archive and a failed pgBackRest job each open a ticket', async () => {
  const other = '/v1/sites/bohai-tianjin';
  const start = world.clock.now;
  await send(`${other}/backup-policy`, { rpo: '15m', rto: '4h', maxBackupAge: '26h', reason: 'WAL' }, 'PUT');
  const segment = (n) => `00000001000000000000000${n}`;
  const backup = [{ label: 'F', archive: { stop: segment(2) }, timestamp: { stop: start / 1_000 } }];
  const report = (n, query = '') =>
    send(`${other}/backups${query}`, [
      {
        name: 'erp',
        cipher: 'aes-256-cbc',
        status: { code: 0 },
        archive: [{ id: '15-1', max: segment(n) }],
        backup,
      },
    ]);
  expect((await report(2, '?exitCode=0')).state).toBe('ok');
  world.clock.now += hour;
  expect((await get(`${other}/backups`)).state).toBe('archiveUnknown');
  expect(await report(2)).toMatchObject({ state: 'archiveStale', ticket: expect.any(String) });
  expect((await report(1)).state).toBe('archiveStale');
  expect(await report(3)).not.toHaveProperty('ticket');
  expect(await report(4, '?exitCode=82')).toMatchObject({ state: 'failed', ticket: expect.any(String) });
  expect((await report(5)).state).toBe('failed');
  world.clock.now = start;
});

test('accounts are revoked only by the owner’s signature, and the next review finds one that is still there', async () => {
  await send(`${site}/security-policy`, {}, 'PUT');
  const answers = {
    'security/accounts': [['app'], ['zhang']],
    'security/check/privileged-accounts': [['zhang', 'SUPERUSER']],
    'security/check/audit-logging': [],
  };
  const run = async ({ check }) => ({
    outcome: answers[check.id] ? 'ok' : 'refused',
    rows: answers[check.id],
    evidence: 'no connection',
  });
  const review = async () => {
    const { no } = await send(`${site}/security-reviews`);
    await runReview(deps, run, { tenant: 'north', id: no });
    return get(`/v1/security-reviews/${no}`);
  };
  const first = await review();
  const path = `/v1/security-reviews/${first.no}`;
  expect(first).toMatchObject({
    failed: 1,
    inconclusive: 5,
    findingsTicket: expect.any(String),
    accounts: [{ flags: [] }, { flags: ['privileged-accounts'] }],
  });
  const choose = (account, decision) => send(`${path}/decisions`, { decisions: [{ account, decision }] });
  expect((await choose('nobody', 'revoke')).errors[0].code).toBe('unknown');
  expect((await choose('app', 'confirm')).approval).toBeUndefined();
  await decide((await choose('zhang', 'confirm')).approval, 'rejected');
  expect((await choose('zhang', 'revoke')).code).toBe('record.illegalTransition');
  await runTasks('protection', deps);
  const { approval } = await choose('zhang', 'revoke');
  await runTasks('protection', deps);
  expect((await get(path)).revocationTicket).toBeUndefined();
  await decide(approval, 'approved');
  await runTasks('protection', deps);
  expect((await get(`/v1/tickets/${(await get(path)).revocationTicket}`)).description).toMatch(/\nzhang$/);
  world.clock.now += 1_000;
  expect((await review()).checks.at(-1)).toMatchObject({
    id: 'revoked-accounts',
    findings: [{ subject: 'zhang' }],
  });
});

test('a security incident starts the regulatory clocks from its detection, on one ticket', async () => {
  const { levels } = aContract('bohai');
  const clock = {
    name: 'report',
    kind: 'regulatory',
    goal: 'manual',
    startsOn: 'attached',
    targetMs: 24 * hour,
    hours: { kind: '24x7' },
  };
  await world.store.contracts.put(
    world.scopeOf('lead'),
    aContract('bohai', { levels: { ...levels, P1: { clocks: [...levels.P1.clocks, clock] } } }),
    { reason: 'agreed' },
  );
  const report = (more = {}) =>
    send('/v1/sites/bohai-tianjin/security-incidents', {
      title: 'Leak',
      description: 'A dump was found.',
      detectedAt: ago(hour),
      ...more,
    });
  const { ticket, clocks } = await report();
  expect([clocks, commandsOf(ticket)[0].body]).toMatchObject([
    ['report'],
    { clock: 'report', since: world.clock.now - hour },
  ]);
  expect((await report()).ticket).toBe(ticket);
  expect((await report({ clocks: ['response'] })).errors[0].code).toBe('unknown');
});

test('an upgrade closes a patch deadline, but not one to a release without an SBOM', async () => {
  const { store } = world;
  const scope = world.scopeOf('lead');
  const install = async (version, lib) => {
    const raw = JSON.stringify({
      bomFormat: 'CycloneDX',
      specVersion: '1.5',
      components: [{ name: 'lib', version: lib, purl: `pkg:npm/lib@${lib}` }],
    });
    const { sha256 } = (await world.as('lead', 'POST', '/v1/attachments?name=sbom.json', { raw })).json;
    const texts = { zh: version, en: version };
    const release = {
      product: 'erp',
      version,
      kind: 'security',
      state: 'released',
      title: texts,
      notes: texts,
      from: '*',
      dependsOn: [],
    };
    await store.releases.put(
      scope,
      { ...release, ...(lib && { sbom: { format: 'cyclonedx', sha256 } }) },
      undefined,
    );
    await store.registers.put(
      scope,
      'sites',
      [
        {
          ...(await store.registers.get(scope, 'sites', 'acme-shanghai')),
          installed: [{ product: 'erp', version }],
        },
      ],
      'upgrade',
    );
    await runTasks('protection', deps);
  };
  const affected = [
    {
      package: { ecosystem: 'npm', name: 'lib' },
      ranges: [{ type: 'SEMVER', events: [{ introduced: '0' }, { fixed: '2.0.0' }] }],
    },
  ];
  const osv = (id, more = {}) => ({
    id,
    modified: '2026-01-01T00:00:00Z',
    aliases: ['CVE-1'],
    affected,
    database_specific: { severity: 'CRITICAL' },
    ...more,
  });
  const atAcme = async (id = 'CVE-1') =>
    (await get(`/v1/advisories/${id}`)).sites.find((one) => one.site === 'acme-shanghai');

  await install('1.0.0', '1.5.0');
  expect(
    await send('/v1/advisories', { vulns: [osv('A-1'), osv('B-1'), osv('C-1', { aliases: [] })] }),
  ).toMatchObject({ added: 3 });
  expect((await get('/v1/advisories')).items).toMatchObject([
    { id: 'A-1', affectedSites: 1, unknownSites: 2 },
    { id: 'C-1' },
  ]);
  const readBy = async (customer) => {
    const grant = { role: 'customer-owner', customer, name: 'owner', expiresAt: world.clock.now + hour };
    const headers = { authorization: `Bearer ${(await store.keys.create(scope, grant)).secret}` };
    const list = await (await world.app.request('/v1/advisories', { headers })).json();
    const one = await world.app.request('/v1/advisories/CVE-1', { headers });
    return [list.items.map(({ id }) => id), one.status];
  };
  expect([await readBy('acme'), await readBy('bohai')]).toEqual([
    [['A-1', 'C-1'], 200],
    [[], 404],
  ]);
  const { dueAt, ticket, matches } = await atAcme();
  expect([Date.parse(dueAt) - world.clock.now, matches[0].fixedIn]).toEqual([7 * 24 * hour, '2.0.0']);

  await send('/v1/advisories', osv('C-1', { aliases: [], modified: ago(0), withdrawn: ago(0) }));
  expect(await send('/v1/advisories', osv('C-1'))).toMatchObject({ unchanged: 1 });
  expect(await send('/v1/advisories', osv('B-1', { summary: 'Reworded' }))).toMatchObject({ updated: 1 });
  expect(await atAcme('C-1')).toMatchObject({ closure: 'withdrawn' });
  await install('1.1.0');
  expect(await atAcme()).toMatchObject({ verdict: 'unknown', dueAt, ticket, matches: [{ cause: 'noSbom' }] });
  expect(
    await recoveryFigures(
      store,
      scope,
      { id: 'acme-2026', customer: 'acme' },
      { from: 0, to: world.clock.now + 1 },
    ),
  ).toMatchObject({ advisoriesOpen: 1, backups: 3, backupsFailed: 1, reviews: 2 });
  await install('1.2.0', '2.0.0');
  expect([await atAcme(), commandsOf(ticket)]).toMatchObject([
    { verdict: 'unaffected', closure: 'upgraded' },
    [{ name: 'updates', body: { text: expect.stringContaining('C-1') } }, { name: 'cancel' }],
  ]);
  await send('/v1/advisories', osv('D-1', { aliases: [] }));
  expect(await readBy('acme')).toEqual([['A-1', 'C-1'], 200]);
});

test('the engine comes from the connection, and what a review or a drill lacks is named before any signature', async () => {
  const [{ store }, scope, path] = [world, world.scopeOf('lead'), '/v1/sites/acme-new'];
  const row = { ...(await store.registers.get(scope, 'sites', 'acme-shanghai')), id: 'acme-new' };
  const save = async (fields) => {
    const saved = { ...row, database: undefined, target: undefined, ...fields };
    await store.registers.put(scope, 'sites', [JSON.parse(JSON.stringify(saved))], 'test');
    return (await wantedChecks(store, scope, saved)).checks.map(({ id }) => id);
  };
  const refusal = async (what) => (await send(`${path}/${what}`, {})).errors[0].code;
  await save({});
  await send(`${path}/security-policy`, {}, 'PUT');
  const drill = { scratch: '/srv/drills', restore: { kind: 'built-in' } };
  await send(`${path}/backup-policy`, { rpo: '1h', rto: '4h', drill }, 'PUT');
  expect([await refusal('security-reviews'), await refusal('drills')]).toEqual(['noEngine', 'noEngine']);
  const policy = await store.securityPolicies.get(scope, 'acme-new');
  await openDueReview(deps, { ...policy, openedAt: 0 });
  expect((await store.securityReviews.list(scope, { site: 'acme-new' })).items).toEqual([]);

  await send('/v1/secrets', { name: 'READ', value: 'mysql://reader:Rd@2027#x@db:5906' });
  const [readOnlyConnection, target] = ['secret:READ', { kind: 'script', folder: '/srv/erp' }];
  expect([await save({ readOnlyConnection }), await refusal('drills')]).toEqual([[], 'noTarget']);
  expect([await save({ readOnlyConnection, target }), await refusal('drills')]).toEqual([[], 'noDatabase']);
  await send('/v1/secrets', {
    name: 'READ',
    value: 'mysql://reader:Rd@2027#x@db:5906/zt001',
    reason: 'name',
  });
  expect(await save({ readOnlyConnection, target })).toContain('drill/compare');
  expect(await refusal('drills')).toBe('notSigned');

  const queries = [];
  const run = async ({ check }) => {
    queries.push(check.probe.query);
    return { outcome: 'ok', rows: [], evidence: '' };
  };
  await runReview(deps, run, { tenant: 'north', id: (await send(`${path}/security-reviews`)).no });
  expect(queries.join()).toContain('mysql.');
  expect(queries.join()).not.toContain('pg_');
});
