/** A contract year with mails, notifications and probe results, purged after its end. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { customerRow } from '@perennial/domain/customers/register/schema';
import { createLogger } from '@perennial/service-kit/logger';
import { contextOf } from '@perennial/store/core/bulk-client';
import { openClient } from '@perennial/store/core/client';
import { linkOriginals } from '@perennial/store/desk/inbound/link-originals';
import { notify } from '@perennial/store/platform/notification/notify';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { openFebruary } from '../../testing/february.ts';
import { runTasks } from '../../testing/run-tasks.ts';
import { sealOnce } from '../audit/actions/sealer.ts';
import { purge } from './queries/purge.ts';

const master = randomBytes(32);
const logger = createLogger('worker', 'silent');
const scratch = mkdtempSync(join(tmpdir(), 'perennial-retention-'));
const t = await openFebruary(() => ({ master }));
const { store, scope, world } = t;
const client = openClient(world.uri, { serverSelectionTimeoutMs: 8_000, maxPoolSize: 2 });
const context = { ...contextOf(client), now: () => world.clock.now };
const { rows } = context;
const report = { contract: 'feb', period: '2026-02-15..2026-05-14' };
const expiring = [
  'alerts',
  'calls',
  'chatTurns',
  'collectorOutputs',
  'diagnoses',
  'inbound',
  'invariantRows',
  'replyDrafts',
  'searchMisses',
];
const mails: Record<string, { ticket: string; hash: string }> = {};

const call = (path: string, init: RequestInit = {}, type = 'application/json') =>
  world.app.request(`/v1/${path}`, {
    ...init,
    headers: { 'authorization': `Bearer ${t.secretOf('lei')}`, 'content-type': type },
  });
const runPurge = () => runTasks('retention', { store, logger });
const sizes = () =>
  Promise.all(
    [rows.deliveries, rows.attachments, rows.monitorResults, rows.monitorRollUps].map((one) =>
      one.countDocuments(),
    ),
  );

const deliver = async (
  id: string,
  about: string,
  { event = 'opened', tenant = 'north', isSent = true } = {},
) => {
  const to = [{ id: 'lei', locale: 'en', contacts: { email: 'lei@north.example' } }];
  const [delivery] = notify({
    id,
    tenant,
    event,
    about,
    now: world.clock.now,
    to,
    text: () => ({ subject: id, text: id }),
  });
  await store.deliveries.queue([delivery]);
  if (isSent) await store.deliveries.sent(delivery.id, world.clock.now);
};

const receive = async (name: string, over = {}) => {
  await call(
    'inbound/email',
    { method: 'POST', body: rawMail({ subject: name, text: name, ...over }) },
    'message/rfc822',
  );
  const { message } = await rows.inbound.findOne({ 'message.subject': name });
  mails[name] = { ticket: message.ticket, hash: message.original.sha256 };
  if (message.ticket) await deliver(name, message.ticket);
};

const close = async (no: string) => {
  const { record } = await store.tickets.get(scope, no);
  const closed = { ...record, state: 'closed', rev: record.rev + 1 };
  await store.tickets.flush({
    workflowId: `ticket/north/${no}`,
    runId: 'run',
    record: closed,
    events: [],
    archive: true,
  });
};

/** Everything that is reported about the year, and what the independent verifier makes of its bundle. */
const evidence = async () => {
  const dir = mkdtempSync(join(scratch, 'bundle-'));
  execFileSync('tar', ['-xzm', '-C', dir], {
    input: await (await call('contract-years/feb.2026/export?lang=en')).bytes(),
  });
  const verified = execFileSync('python3', [join(dir, 'verify.py')], { encoding: 'utf8' });
  return {
    totals: verified.match(/^(attainment|availability|credits|balance).*/gm),
    files: JSON.parse(readFileSync(join(dir, 'year.json'), 'utf8')).files,
    unsignedReport: await store.quarterlyReports.current(scope, report),
    availability: await t.get(
      'sites/acme-shanghai/availability?from=2026-03-01T00:00:00Z&to=2026-03-02T00:00:00Z',
      'lei',
    ),
    timeline: await t.get(`tickets/${mails.routine.ticket}/timeline`, 'lei'),
    log: (await store.seals.verify('north', await store.seals.key('north', master))).bad,
  };
};

beforeAll(async () => {
  const { note } = store.exports;
  vi.spyOn(store.exports, 'note').mockImplementation(async (...args) => {
    await note(...args);
    while ((await sealOnce({ seals: store.seals, master, logger }, 'one')) > 0);
  });
  const contacts = [{ name: '王芳', email: 'wang.fang@acme.example' }];
  await store.registers.put(
    scope,
    'customers',
    [customerRow.parse({ id: 'acme', name: 'Acme', contacts })],
    'test',
  );
  for (const name of ['routine', 'open', 'named', 'cited', 'claimed']) await receive(name);
  await receive('triage', { from: 'stranger@example.org' });
  await t.post('changes', {
    title: 'FEFO',
    reason: `Requested in ${mails.named.ticket}`,
    impact: 'picking',
    rollbackPlan: 'set it back',
    kind: 'configuration',
    risk: 'normal',
    sites: ['acme-shanghai'],
    evidence: [{ what: 'request', result: 'agreed', attachments: [mails.cited.hash] }],
  });
  const breached = await t.answeredAfter(90);
  for (const no of [breached, ...['routine', 'named', 'cited', 'claimed'].map((name) => mails[name].ticket)])
    await close(no);
  await deliver('breached', breached);
  await deliver('unsent', mails.routine.ticket, { isSent: false });
  await deliver('reminder', mails.routine.ticket, { event: 'reminder' });
  await deliver('approval', 'A-1001');
  await deliver('digest', 'digest-2026-03-01', { event: 'digest' });
  await deliver('south', mails.routine.ticket, { tenant: 'south' });

  const monitor = { name: 'Web', probe: { how: 'http', url: 'site:/' } };
  expect(
    (await call('sites/acme-shanghai/monitors/web', { method: 'PUT', body: JSON.stringify(monitor) })).status,
  ).toBe(200);
  const results = Array.from({ length: 20 }, (_, i) => ({
    at: world.clock.now + i * 60_000,
    tookMs: 5,
    verdict: i < 10 ? 'down' : 'up',
    evidence: '',
  }));
  world.clock.now += 20 * 60_000;
  await store.monitors.record([{ tenant: 'north', site: 'acme-shanghai', id: 'web', results }]);
  await rows.monitorResults.updateMany({}, { $set: { expiresAt: new Date('2026-03-15') } });
  await rows.monitorRollUps.updateMany({}, { $set: { expiresAt: new Date('2027-04-05') } });
  t.goTo('2027-04-20');
  await deliver('recent', mails.routine.ticket);
  const period = '2026-05-15..2026-08-14';
  await store.quarterlyReports.seal(scope, { ...report, period });
  await t.sign((await t.post('contracts/feb/statement', { period })).approval);
}, 120_000);
afterAll(async () => {
  rmSync(scratch, { recursive: true });
  await Promise.all([client.close(), t.close()]);
});

test('without periods, only probe results expire, and a longer period or an unsigned assessment keeps the daily ones', async () => {
  const preview = async (query = '') =>
    (await t.get(`retention/preview${query}`, 'lei')).items.map(({ removable }) => removable);
  expect(await preview()).toEqual([0, 0, 2]);
  expect(await preview('?probeResults=500')).toEqual([0, 0, 1]);
  await rows.assessments.insertOne({
    _id: 'north/AS-1',
    tenant: 'north',
    isOpen: true,
    assessment: { from: Date.parse('2026-02-15') },
  });
  expect(await preview()).toEqual([0, 0, 1]);
  await rows.assessments.deleteMany({});
});

test('the set-up removes the TTL indexes of earlier releases, and links its original mails', async () => {
  const names = ['monitorResults', ...expiring];
  for (const name of names) await rows[name].createIndex({ expiresAt: 1 }, { expireAfterSeconds: 0 });
  await store.ensureIndexes();
  for (const name of names)
    expect((await rows[name].indexes()).filter((index) => 'expireAfterSeconds' in index)).toEqual([]);
  const linked = await rows.attachments.find().toArray();
  await rows.attachments.updateMany({}, { $unset: { ticket: '' } });
  await linkOriginals(context);
  expect(await rows.attachments.find().toArray()).toEqual(linked);
});

test('a legal hold stops a purge that has begun, and every later one', async () => {
  await store.retention.setPeriods(scope, { deliveries: 30, originalMails: 30 }, 'policy');
  const before = await sizes();
  const transact = async (work) => {
    await store.retention.placeHold(scope, 'dispute');
    return context.transact(work);
  };
  await purge({ ...context, transact }, undefined, 'north');
  await runPurge();
  expect(await sizes()).toEqual(before);
  await store.retention.releaseHold(scope, 'settled');
});

test('a purge deletes what the preview counted, and changes no report, availability, bundle or verification', async () => {
  const before = await evidence();
  expect(before.totals).toHaveLength(4);
  expect(JSON.stringify(before.availability)).toContain('"down"');
  // As if the messages had expired, and the export were long ago.
  await rows.inbound.deleteMany({ state: 'done' });
  await rows.attachments.updateMany({}, { $unset: { claimedAt: '' } });
  await store.attachments.exists(scope, [mails.claimed.hash]);
  expect((await t.get('retention/preview', 'lei')).items).toMatchObject([
    { removable: 4 },
    { removable: 1, protected: 5 },
    { removable: 2 },
  ]);
  const counted = await sizes();
  await runPurge();
  expect((await sizes()).map((size, i) => counted[i] - size)).toEqual([4, 1, 1, 1]);
  expect(await rows.deliveries.distinct('payload.subject')).toEqual(
    expect.arrayContaining([
      'open',
      'named',
      'breached',
      'unsent',
      'reminder',
      'approval',
      'south',
      'recent',
    ]),
  );
  expect(await rows.chunks.countDocuments()).toBe(5);
  expect(await (await call(`attachments/${mails.routine.hash}`)).text()).toContain('2027-04-20');
  expect(await evidence()).toEqual(before);
  const events = await rows.audit.find({ 'event.action': 'retention.purged' }).sort({ seq: 1 }).toArray();
  expect(events.map(({ event }) => event.changes[0].new)).toEqual([4, 1, 1, 1]);
}, 120_000);

test('records with a fixed period outlast it under a hold, and go with the next purge after the release', async () => {
  // A vendor that has set no period, and has no monitor.
  const west = { ...scope, tenant: 'west' };
  for (const name of expiring)
    await rows[name].insertMany([
      { _id: 'west/expired', tenant: 'west', expiresAt: new Date(world.clock.now - 1) },
      { _id: 'west/fresh', tenant: 'west', expiresAt: new Date(world.clock.now + 1) },
      { _id: 'west/lasting', tenant: 'west' },
      { _id: 'east/expired', tenant: 'east', expiresAt: new Date(world.clock.now - 1) },
    ]);
  const left = async () =>
    new Set(
      await Promise.all(
        expiring.map(async (name) => `${await rows[name].distinct('_id', { tenant: /st$/ })}`),
      ),
    );
  await store.retention.placeHold(west, 'dispute');
  await runPurge();
  expect(await left()).toEqual(new Set(['west/expired,west/fresh,west/lasting']));
  await store.retention.releaseHold(west, 'settled');
  await runPurge();
  expect(await left()).toEqual(new Set(['west/fresh,west/lasting']));
});

test('an upload goes 90 days after its last run has ended, and under a hold not even by hand', async () => {
  const day = 86_400_000;
  const put = (upload, text = 'name\n王芳') =>
    store.sourceUploads.putPart(
      scope,
      { upload, name: 'a.csv', bytes: Buffer.byteLength(text), offset: 0 },
      Buffer.from(text),
    );
  const run = async (upload, open, updatedAt) => {
    const plan = JSON.stringify({ source: { connection: `upload:${upload}` } });
    await rows.migrationPlans.insertOne({ _id: `north/${upload}`, tenant: 'north', hash: upload, plan });
    await rows.migrations.insertOne({
      _id: `north/${upload}`,
      tenant: 'north',
      open,
      record: { planHash: upload, updatedAt },
    });
  };
  const uploads = async () => (await store.sourceUploads.list('north')).map(({ upload }) => upload);
  const chunks = await rows.chunks.countDocuments();
  for (const name of ['ended', 'late', 'open', 'ope']) await put(name);
  await run('ended', false, world.clock.now);
  await run('late', false, world.clock.now + 2 * day);
  await run('open', true, world.clock.now);
  world.clock.now += 91 * day;
  const { id } = await put('new');

  await store.retention.placeHold(scope, 'dispute');
  await runPurge();
  await expect(store.sourceUploads.remove(scope, 'ended', 'done')).rejects.toMatchObject({
    code: 'retention.onHold',
  });
  await put('new', 'corrected');
  const [replaced] = await store.sourceUploads.list('north', `replaced-${id}`);
  expect(`${await Array.fromAsync(await store.sourceUploads.read('north', replaced))}`).toBe('name\n王芳');
  expect(await uploads()).toHaveLength(6);

  await store.retention.releaseHold(scope, 'settled');
  await rows.attachments.updateMany({}, { $set: { claimedAt: world.clock.now } });
  await runPurge();
  expect(await uploads()).toEqual(['late', 'new', 'open', `replaced-${id}`]);
  expect(await rows.chunks.countDocuments()).toBe(chunks + 4);
  expect(await rows.audit.countDocuments({ 'event.action': 'upload.removed' })).toBe(2);
});
