/** `perennial qualify` passes on a healthy installation, and each of its checks fails when its subject is broken. */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, truncateSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { checkAccess } from '@perennial/operator/qualify/checks/access';
import { checkAudit } from '@perennial/operator/qualify/checks/audit';
import { checkBackup } from '@perennial/operator/qualify/checks/backup';
import { checkCleanUp } from '@perennial/operator/qualify/checks/clean-up';
import { checkCredit } from '@perennial/operator/qualify/checks/credit';
import { checkInstallation } from '@perennial/operator/qualify/checks/installation';
import { checkIsolation } from '@perennial/operator/qualify/checks/isolation';
import { checkSignatures } from '@perennial/operator/qualify/checks/signatures';
import { checkSla } from '@perennial/operator/qualify/checks/sla';
import { openContext } from '@perennial/operator/qualify/open-context';
import { runCheck } from '@perennial/operator/qualify/protocol';
import { addKey, createScratchVendor, openTicket, scratchTenant } from '@perennial/operator/qualify/scratch';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { cliPath } from '@perennial/testkit/programs';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { checkedStopMs, stopCheckedWithoutFigures } from '../stop-checked.ts';

let stack: TestStack;
let env: Record<string, string>;
beforeAll(async () => {
  stack = await startStack({
    services: ['intake', 'worker', 'copyWorker', 'notification'],
    disposable: true,
  });
  // As in production: settings, and no data folder.
  env = {
    MONGODB_URI: stack.ready.mongodb,
    PERENNIAL_MASTER_KEY: Buffer.from(stack.masterKey).toString('base64'),
    TEMPORAL_ADDRESS: stack.ready.temporal.replace('localhost', '127.0.0.1'),
    TEMPORAL_NAMESPACE: stack.ready.namespace,
    INTAKE_URL: stack.ready.intake,
    AUDIT_ANCHORS: join(stack.dir, 'anchors'),
  };
}, 300_000);
afterAll(() => stopCheckedWithoutFigures(stack), checkedStopMs);

const withRows = (work) => withClient(stack.ready.mongodb, (client) => work(contextOf(client).rows));

const qualify = (...args: string[]) =>
  new Promise((resolve) => {
    const argv = [cliPath, 'qualify', '--json', ...args];
    execFile(process.execPath, argv, { env, cwd: stack.dir }, (error, out, err) =>
      resolve({ code: error?.code ?? 0, out, err }),
    );
  });

const aScratchVendor = async (startedAt = Date.now()) => {
  const options = { env, cwd: stack.dir, out: '.', log: () => {}, signal: new AbortController().signal };
  const context = openContext(options, scratchTenant(startedAt));
  onTestFinished(() => context[Symbol.asyncDispose]());
  await createScratchVendor(context);
  return context;
};

/** Runs `change` before each request to a matching path. */
const before = (context, path: RegExp, change) => ({
  ...context,
  fetch: async (url, init) => {
    if (path.test(url)) await withRows(change);
    return fetch(url, init);
  },
});

const failedSteps = async (name, check, context) => {
  const { result, steps, error } = await runCheck(name, (observe) => check(context, observe));
  expect(result, error).toBe('failed');
  return steps.filter((step) => step.result === 'failed').map(({ id }) => id.split('.')[1]);
};

test('a healthy installation passes, and the work of a killed run is ended', async () => {
  const killed = await aScratchVendor(Date.now() - 3_600_000);
  await openTicket((await addKey(killed, 'lead')).api);
  await vi.waitFor(async () => expect(await killed.countWorkflows(killed.tenant)).toBe(1), 30_000);

  const { code, out, err } = await qualify('--out', 'report', '--tester', '张敏');
  expect(code, out + err).toBe(0);
  const read = (suffix) => readFileSync(join(stack.dir, 'report', `qualification.${suffix}`), 'utf8');
  expect(readdirSync(join(stack.dir, 'report'))).toHaveLength(5);
  expect(JSON.parse(read('json')).checks.map(({ result }) => result)).toEqual(Array(9).fill('passed'));
  expect(read('zh-CN.html')).toContain('本报告不表示系统符合');
  expect(read('en.html')).toContain(createHash('sha256').update(read('json')).digest('hex'));
  for (const text of ['张敏', '¥260.41', '¥124,750.00', 'Replica set, format'])
    expect(read('en.html')).toContain(text);
  expect(read('en.html')).not.toMatch(/>OK<|Not observed/);
  expect(read('zh-CN.pdf')).toMatch(/^%PDF/);

  const { store } = killed;
  expect(await killed.countWorkflows(killed.tenant)).toBe(0);
  expect([await store.digests.tenants(), await store.yearReads.terms()]).toEqual([[], []]);
  expect(readdirSync(env.AUDIT_ANCHORS).filter((name) => name.includes('qualify'))).toEqual([]);
  await withRows(async (rows) => {
    expect(await rows.deliveries.countDocuments()).toBe(0);
    expect(await rows.keys.countDocuments({ 'key.revokedAt': { $exists: false } })).toBe(0);
    expect(await rows.storeInfo.findOne()).not.toHaveProperty('lastBackupAt');
  });
  expect(await qualify('--out', 'report')).toMatchObject({
    code: 1,
    err: expect.stringContaining('already holds a report'),
  });
}, 400_000);

test('access control fails if a revoked key still works', async () => {
  const context = await aScratchVendor();
  const broken = before(context, /tickets/, (rows) =>
    rows.keys.updateMany({ tenant: context.tenant }, { $unset: { 'key.revokedAt': 1 } }),
  );
  expect(await failedSteps('access', checkAccess, broken)).toEqual(['revokedKey']);
});

test('signatures fail if a wrong password signs, and the open approval is still ended', async () => {
  const context = await aScratchVendor();
  const lenient = (url, init) => fetch(url, { ...init, body: init.body?.replace('-wrong', '') });
  expect(await failedSteps('signatures', checkSignatures, { ...context, fetch: lenient })).toContain(
    'wrongPassword',
  );
  expect(await runCheck('cleanUp', (observe) => checkCleanUp(context, observe))).toMatchObject({
    result: 'passed',
    error: undefined,
  });
});

test('isolation fails if another vendor’s key reaches the ticket', async () => {
  const context = await aScratchVendor();
  const { tenant } = context;
  const broken = before(context, /tickets/, (rows) =>
    rows.keys.updateMany({ tenant: `${tenant}-b` }, { $set: { tenant, 'key.tenant': tenant } }),
  );
  expect(await failedSteps('isolation', checkIsolation, broken)).toEqual(['otherVendor', 'lists']);
});

test('the audit trail fails if a stored event was altered', async () => {
  const context = await aScratchVendor();
  const broken = before(context, /audit\/verify/, (rows) =>
    rows.audit.updateMany(
      { 'tenant': context.tenant, 'event.action': 'ticket.opened' },
      { $set: { 'event.actor.id': 'nobody' } },
    ),
  );
  expect(await failedSteps('audit', checkAudit, broken)).toContain('online');
});

test('the credit fails if its stored amount is one fen off', async () => {
  const context = await aScratchVendor();
  const broken = before(context, /agree/, (rows) =>
    rows.credits.updateMany({ tenant: context.tenant }, { $inc: { 'credit.amount': -1 } }),
  );
  expect(await failedSteps('credit', checkCredit, broken)).toEqual(['amount', 'statement', 'balance']);
});

test('the end of the test fails if a key stays valid', async () => {
  const context = await aScratchVendor();
  const broken = before(context, /v1\/me/, (rows) =>
    rows.keys.updateMany({ tenant: context.tenant }, { $unset: { 'key.revokedAt': 1 } }),
  );
  expect(await failedSteps('cleanUp', checkCleanUp, { ...broken, waitMs: 0 })).toEqual(['credentials']);
});

test('the backup fails if its file is cut short, or is out of date', async () => {
  const stale = await (await aScratchVendor()).backUp();
  const context = await aScratchVendor();
  const cutShort = async () => {
    const written = await context.backUp();
    truncateSync(written.file, written.bytes - 1);
    return written;
  };
  expect(await failedSteps('backup', checkBackup, { ...context, backUp: cutShort })).toEqual(['readable']);
  await vi.waitFor(
    async () => expect(await context.store.seals.checkpoint(context.tenant)).toBeDefined(),
    30_000,
  );
  expect(await failedSteps('backup', checkBackup, { ...context, backUp: async () => stale })).toEqual([
    'current',
  ]);
});

test('without the API the result is inconclusive, and no key stays valid', async () => {
  const gone = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(gone, 'listening');
  onTestFinished(() => void gone.close());
  const { code, out } = await qualify(
    '--out',
    'partial',
    '--intake',
    `http://127.0.0.1:${gone.address().port}`,
  );
  const { result, vendor: tenant } = JSON.parse(
    readFileSync(join(stack.dir, 'partial/qualification.json'), 'utf8'),
  );
  expect([code, result], out).toEqual([6, 'inconclusive']);
  expect(
    await withRows((rows) => rows.keys.countDocuments({ tenant, 'key.revokedAt': { $exists: false } })),
  ).toBe(0);
}, 400_000);

test('the SLA check fails if the worker records no breach', async () => {
  const context = await aScratchVendor();
  const { worker } = stack.pids();
  process.kill(worker, 'SIGSTOP');
  onTestFinished(() => void process.kill(worker, 'SIGCONT'));
  expect(await failedSteps('sla', checkSla, { ...context, waitMs: 1_000 })).toEqual(['recorded']);
});

test('the installation fails if an index is missing', async () => {
  await withRows((rows) => rows.keyHolders.dropIndexes());
  expect(await failedSteps('installation', checkInstallation, await aScratchVendor())).toContain('indexes');
});
