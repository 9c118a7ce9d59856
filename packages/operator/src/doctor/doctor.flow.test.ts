import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { demoCalendar } from '@perennial/devstack/demo/contracts';
import { temporalOf } from '@perennial/devstack/env';
import { setUp } from '@perennial/devstack/set-up';
import { chinaYears } from '@perennial/domain/contracts/calendar/china/index';
import { calendarOf } from '@perennial/domain/contracts/calendar/holiday-set/resolve';
import { systemActor } from '@perennial/domain/scope/rules';
import { recordBackup } from '@perennial/store/platform/backup/last-backup';
import { taskQueues } from '@perennial/temporal/task-queues';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { bareDatabase, freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { Connection } from '@temporalio/client';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { checkDisk } from './disk.ts';
import { diagnose, type Report, reportText } from './doctor.ts';
import { ok } from './finding.ts';
import { checkBackup, checkHolidays, withStore } from './store.ts';
import { checkWorkers } from './temporal.ts';

const smtp = await smtpFarSide({ login: { user: 'desk', password: 'hunter2' }, startTls: true });
const { address } = temporalAddress();
const temporal = temporalOf({ temporal: address, namespace: freshName('doctor') });
const healthy = {
  MONGODB_URI: bareDatabase(),
  TEMPORAL_ADDRESS: address,
  TEMPORAL_NAMESPACE: temporal.namespace,
  PERENNIAL_MASTER_KEY: randomBytes(32).toString('base64'),
  SMTP_URL: `smtp://desk:hunter2@127.0.0.1:${smtp.port}?tls.rejectUnauthorized=false`,
  AUDIT_ANCHORS: tmpdir(),
};
const connection = Connection.lazy({ address });
const polling = new AbortController();
const said: string[] = [];

/** To Temporal, a worker is whoever polls. The long poll is cancelled when the tests end. */
const poll = (name: string): Promise<unknown> =>
  connection
    .withAbortSignal(polling.signal, () =>
      connection.withDeadline(Date.now() + 60_000, () =>
        connection.workflowService.pollActivityTaskQueue({
          namespace: temporal.namespace,
          taskQueue: { name },
          identity: 'test',
        }),
      ),
    )
    .catch((error: unknown) => {
      if (!polling.signal.aborted) throw error;
    });

const run = (env: Record<string, string> = {}, now?: () => number): Promise<Report> =>
  diagnose({ cwd: tmpdir(), env: { ...healthy, ...env } }, now, async () =>
    ok('printing is tested in host.server.test.ts'),
  );

/** The checks that did not pass, as `name: status`. The kernel is left out, because it depends on the machine. */
const problems = ({ checks }: Report): Record<string, string> =>
  Object.fromEntries(
    checks.flatMap(({ name, status }) => (status === 'ok' || name === 'kernel' ? [] : [[name, status]])),
  );

/** The address of a server of this test that has stopped. */
const stoppedServer = async (): Promise<string> => {
  const server = await smtpFarSide();
  await server.close();
  return `127.0.0.1:${server.port}`;
};

beforeAll(async () => {
  const uri = healthy.MONGODB_URI;
  await setUp({ temporal, mongodb: uri }, (line) => said.push(line));
  // As the first service does, which makes this key the store's.
  await withStore({ uri, masterKey: Buffer.from(healthy.PERENNIAL_MASTER_KEY, 'base64') }, (store) =>
    store.checkSetUp(),
  );
  await recordBackup(uri, Date.now());
});
afterAll(async () => {
  polling.abort();
  await Promise.all([connection.close(), smtp.close()]);
});

test('set-up creates the namespace once', async () => {
  await setUp({ temporal, mongodb: healthy.MONGODB_URI }, (line) => said.push(line));
  expect(said.filter((line) => line.startsWith('namespace')).map((line) => line.split(': ')[1])).toEqual([
    'created',
    'in place',
  ]);
});

test('a queue without a worker fails and names the process; with it, all checks pass', async () => {
  for (const name of [taskQueues.flow, taskQueues.io]) void poll(name);
  const without = await run();
  expect(problems(without)).toEqual({ workers: 'failed' });
  expect(reportText(without)).toMatch(
    /polled perennial-copy in.*\n.*start `perennial serve copy-worker` with/,
  );

  void poll(taskQueues.copy);
  const report = await run();
  expect(problems(report)).toEqual({});
  expect(report.checks).toHaveLength(16);
  expect(report.ok).toBe(true);
  expect(JSON.stringify(report)).not.toContain('hunter2');
});

test('workers that Temporal still lists fail when they are silent or, locally, down', async () => {
  expect((await checkWorkers(temporal, () => Date.now() + 200_000)).status).toBe('failed');
  const down = await checkWorkers(temporal, Date.now, { worker: `http://${await stoppedServer()}` });
  expect(down).toMatchObject({ status: 'failed', remedy: expect.stringContaining('log/worker.log') });
});

test('a worker that responds late is ready', async () => {
  const slow = createServer((_, response) => setTimeout(() => response.end(), 6_000)).listen(0, '127.0.0.1');
  onTestFinished(() => slow[Symbol.asyncDispose]());
  await once(slow, 'listening');
  const worker = `http://127.0.0.1:${slow.address().port}`;
  expect(await checkWorkers(temporal, Date.now, { worker })).toMatchObject({ status: 'ok' });
});

const needStore = {
  'master-key': 'unknown',
  'audit': 'unknown',
  'indexes': 'unknown',
  'clock': 'unknown',
  'holidays': 'unknown',
  'disk': 'unknown',
  'open-files': 'unknown',
  'bucket': 'unknown',
  'workflows': 'unknown',
  'backup': 'unknown',
};

test.each<[string, Record<string, string>, Record<string, string>, string]>([
  [
    'a store that was never set up',
    { MONGODB_URI: bareDatabase() },
    { store: 'failed', ...needStore },
    'perennial setup',
  ],
  [
    'a missing namespace',
    { TEMPORAL_NAMESPACE: 'none' },
    { temporal: 'failed', workers: 'unknown' },
    'perennial setup',
  ],
  [
    'a wrong master key',
    { PERENNIAL_MASTER_KEY: randomBytes(32).toString('base64') },
    { 'master-key': 'failed', 'audit': 'unknown' },
    'original key',
  ],
  [
    'no master key',
    { PERENNIAL_MASTER_KEY: '' },
    { 'master-key': 'failed', 'audit': 'unknown' },
    'is not set',
  ],
  [
    'a wrong SMTP password',
    { SMTP_URL: healthy.SMTP_URL.replace('hunter2', 'x') },
    { smtp: 'failed' },
    'login in SMTP_URL',
  ],
  ['no SMTP_URL', { SMTP_URL: '' }, { smtp: 'unknown' }, 'is not set here'],
])('%s is reported with a remedy', async (_, env, expected, text) => {
  const report = await run(env);
  expect(problems(report)).toEqual(expected);
  expect(report.ok).toBe(false);
  expect(reportText(report)).toContain(text);
});

test('with every server down, no check passes and no password is shown', async () => {
  const at = await stoppedServer();
  const report = await run({
    MONGODB_URI: `mongodb://u:hunter2@${at}/p`,
    TEMPORAL_ADDRESS: at,
    SMTP_URL: `smtp://u:hunter2@${at}`,
  });
  expect(problems(report)).toEqual({
    store: 'failed',
    temporal: 'failed',
    smtp: 'failed',
    workers: 'unknown',
    ...needStore,
  });
  expect(JSON.stringify(report)).not.toContain('hunter2');
});

test.each([
  [8_000, 'ahead of'],
  [-8_000, 'behind'],
])('a clock that is off by %d ms fails', async (offMs, text) => {
  const clock = (await run({}, () => Date.now() + offMs)).checks.find(({ name }) => name === 'clock');
  expect(clock).toMatchObject({ status: 'failed', detail: expect.stringContaining(text) });
});

test('a dropped index is named', async () => {
  const client = new mongoose.mongo.MongoClient(healthy.MONGODB_URI);
  onTestFinished(() => client.close());
  await client.db().collection('logins').dropIndex('email_1');
  const report = await run();
  expect(problems(report)).toEqual({ indexes: 'failed' });
  expect(reportText(report)).toContain('logins.email_1');
});

test('holiday data is a warning from 60 days before its end, and a failure after it', () =>
  withStore({ uri: healthy.MONGODB_URI }, async (store) => {
    const file = demoCalendar();
    const calendar = calendarOf(file, 1, chinaYears);
    await store.calendars.put({ tenant: 'v', actor: systemActor, requestId: 'test' }, calendar, {
      file,
      reason: 'test',
    });
    const last = Math.max(...calendar.sources.map(({ year }) => year));
    const on = (date: string) => checkHolidays(store, Date.parse(date));
    expect(await on(`${last}-10-01`)).toEqual({ status: 'ok', detail: `known until ${last}-12-31` });
    expect(await on(`${last}-11-15`)).toMatchObject({ status: 'warning' });
    expect(await on(`${last + 1}-01-02`)).toMatchObject({
      status: 'failed',
      remedy: expect.stringContaining(`holidays-${last + 1}.csv`),
    });
  }));

test('a disk with less than 1 GiB fails, also when another could not be read', () => {
  expect(checkDisk({ '/data': 2 ** 29, '/anchors': 2 ** 31, 'MongoDB': undefined })).toMatchObject({
    status: 'failed',
    detail: 'only 0.5 GiB free for /data',
  });
});

test('a backup that is missing or 36 hours old is a warning', async () => {
  const after = (hours: number) => checkBackup(healthy.MONGODB_URI, Date.now() + hours * 3_600_000);
  expect([(await after(35)).status, (await after(36)).status]).toEqual(['ok', 'warning']);
  expect(await checkBackup(bareDatabase(), 0)).toMatchObject({
    status: 'warning',
    detail: expect.stringContaining('no backup'),
  });
});
