/** What somebody sees who has just cloned the repository: npm start, look around, npm stop. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { isFree, randomBase } from '@perennial/devstack/ports';
import { type Identity, identify, isRunning } from '@perennial/devstack/process/identity';
import { type Ready, readReady, readyFile } from '@perennial/devstack/ready';
import { connectTemporal } from '@perennial/temporal/connect';
import { taskQueues } from '@perennial/temporal/task-queues';
import { sized } from '@perennial/testkit/env';
import proto from '@temporalio/proto';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';

const dir = mkdtempSync(join(tmpdir(), 'perennial-journey-'));
const starts: ChildProcess[] = [];
let base = 0;

type Npm = { child: ChildProcess; output: () => string; exit: Promise<number | null> };

const npm = (script: string, ...args: string[]): Npm => {
  const child = spawn('npm', ['run', '--silent', script, '--', '--data', dir, ...args], {
    cwd: rootOf(),
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  let text = '';
  child.stdout.on('data', (chunk: Buffer) => {
    text += chunk.toString();
  });
  child.stderr.on('data', (chunk: Buffer) => {
    text += chunk.toString();
  });
  return { child, output: () => text, exit: once(child, 'exit').then(([code]) => code as number | null) };
};

const start = async (): Promise<Npm & { ready: Ready }> => {
  const run = npm('start', '--port-base', `${base}`, ...sized(['--no-stories'], ['--no-runs']));
  starts.push(run.child);
  await vi.waitFor(
    () => {
      if (run.child.exitCode !== null) throw new Error(`npm start ended:\n${run.output()}`);
      expect(run.output()).toMatch(/^Perennial is up$/m);
    },
    { timeout: 170_000, interval: 100 },
  );
  const ready = readReady(dir);
  if (!ready) throw new Error('ready.json is missing');
  return { ...run, ready };
};

const processes = (ready: Ready): Identity[] =>
  [...new Set(Object.values(ready.pids))].flatMap((pid) => identify(pid) ?? []);

/** Process ids of whoever takes activities from a queue. */
const pollersOf = async ({ temporal: address, namespace }: Ready, name: string): Promise<number[]> => {
  const { connection } = await connectTemporal({ address: address.replace('localhost', '127.0.0.1') });
  try {
    const { pollers } = await connection.workflowService.describeTaskQueue({
      namespace,
      taskQueue: { name },
      taskQueueType: proto.temporal.api.enums.v1.TaskQueueType.TASK_QUEUE_TYPE_ACTIVITY,
    });
    return [...new Set((pollers ?? []).map(({ identity }) => Number.parseInt(identity ?? '', 10)))];
  } finally {
    await connection.close();
  }
};

beforeAll(async () => {
  base = await randomBase();
});

afterAll(async () => {
  await npm('stop').exit;
  for (const child of starts) if (child.exitCode === null) child.kill('SIGKILL');
  rmSync(dir, { recursive: true, force: true });
});

test('start, look, start again, stop; then once more with the same data, ended by Ctrl-C', async () => {
  const first = await start();
  const pages = [
    first.ready.console,
    `${first.ready.intake}/openapi.json`,
    first.ready.temporalUi,
    first.ready.mailUi,
  ];
  for (const page of pages) expect((await fetch(page)).status, page).toBe(200);
  const { intake, notification, reporting, worker } = first.ready;
  for (const service of [intake, notification, reporting, worker])
    expect((await fetch(`${service}/readyz`)).status, service).toBe(200);
  expect(first.output()).toContain(`${first.ready.demoLink}\n\nPerennial is up`);
  expect(first.output()).toContain('migrations and upgrades are not running: it was started with --no-');
  const signedIn = await fetch(`${first.ready.console}/auth/demo/sign-in/agent`, {
    method: 'POST',
    headers: {
      'Origin': first.ready.console,
      'Cookie': `perennial_demo=${first.ready.demoLink?.split('#')[1]}`,
    },
  });
  expect(signedIn.status).toBe(200);
  const { pids } = first.ready;
  // The server knows of a worker once that has asked for work.
  await vi.waitFor(async () => {
    expect(await pollersOf(first.ready, taskQueues.copy)).toEqual([]);
    expect(await pollersOf(first.ready, taskQueues.io)).toEqual([pids.worker]);
  }, 40_000);

  const { client, connection, namespace } = await connectTemporal({
    address: first.ready.temporal.replace('localhost', '127.0.0.1'),
  });
  onTestFinished(() => connection.close());
  const { config } = await connection.workflowService.describeNamespace({ namespace });
  expect(Number(config?.workflowExecutionRetentionTtl?.seconds)).toBe(30 * 86_400);
  // An open migration starts the copy worker. No worker polls this one's queue, so it stays open.
  await client.workflow.start('migration', { workflowId: 'open-migration', taskQueue: 'unused' });
  await vi.waitFor(async () => {
    expect(await pollersOf(first.ready, taskQueues.copy)).toEqual([readReady(dir)?.pids.copyWorker]);
    expect((await fetch(`${first.ready.copyWorker}/readyz`)).status).toBe(200);
  }, 90_000);
  expect(Object.keys(first.ready.keys ?? {}).sort()).toEqual(
    ['agent', 'customer', 'customerBohai', 'engineer', 'lead', 'otherTenant'].sort(),
  );
  const running = processes(readReady(dir) ?? first.ready);
  expect(running).toHaveLength(6);
  expect([pids.notification, pids.reporting, pids.console]).toEqual(Array(3).fill(pids.intake));

  const second = npm('start', '--port-base', `${base}`);
  expect(await second.exit).toBe(0);
  expect(second.output()).toContain(`is already running (process ${first.ready.pids.supervisor})`);
  expect(second.output()).toContain(first.ready.console);
  expect(running.every(isRunning)).toBe(true);

  const stop = npm('stop');
  expect(await stop.exit).toBe(0);
  expect(stop.output()).toContain('Perennial stopped');
  await first.exit;
  expect(running.filter(isRunning)).toEqual([]);
  expect(existsSync(readyFile(dir))).toBe(false);
  expect(await isFree(base)).toBe(true);

  const again = await start();
  expect(again.ready.keys).toEqual(first.ready.keys);
  expect({ ...again.ready, pids: {} }).toEqual({ ...first.ready, pids: {} });
  const group = again.child.pid ?? 0;
  process.kill(-group, 'SIGINT');
  await again.exit;
  await vi.waitFor(() => expect(processes(again.ready).filter(isRunning)).toEqual([]), 40_000);
  expect(await npm('stop').exit).toBe(0);
}, 400_000);

test('a wrong option is refused by name, and nothing starts', async () => {
  const run = npm('start', '--port-base', 'many');
  expect(await run.exit).toBe(2);
  expect(run.output()).toContain('--port-base must be a whole number');
  expect(existsSync(readyFile(dir))).toBe(false);
});
