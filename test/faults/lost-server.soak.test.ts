/** Intake's own watchdog, in real time, and the manual's procedure for a lost server. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { environment } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { readReady } from '@perennial/devstack/ready';
import { inspectWorkflow } from '@perennial/temporal/inspect';
import { workflowFaults } from '@perennial/testkit/flow/workflow-faults';
import { type Aside, openAside } from '@perennial/testkit/stack/aside';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';

let stack: TestStack;
let aside: Aside;
beforeAll(async () => {
  stack = await startStack({
    services: ['intake', 'worker'],
    mail: false,
    seed: (addresses, dir) => seedDemo({ ...addresses, dir, stories: false }),
  });
  aside = await openAside(stack);
});
afterAll(async () => {
  await aside?.close();
  await stack?.stop();
});

const until = (check) => vi.waitFor(check, { timeout: 300_000, interval: 1_000 });

const call = async (path, body, { intake } = stack.ready) => {
  const response = await fetch(`${intake}/v1/tickets${path}`, {
    headers: {
      'Authorization': `Bearer ${stack.ready.keys.agent}`,
      'Content-Type': 'application/json',
      ...(body?.text && { 'Idempotency-Key': body.text }),
    },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
};
const write = (no, text, at) => until(() => call(`/${no}/updates`, { text, visibility: 'internal' }, at));

const open = async () => {
  const { no } = await call('', {
    site: 'acme-shanghai',
    module: 'inventory',
    impact: 'site',
    urgency: 'critical',
    requester: { name: 'Li Wei' },
    title: 'Down',
    description: 'down',
  });
  await write(no, 'before');
  return no;
};

const notesAfterRetry = async (no, at) => {
  await write(no, 'before', at);
  await write(no, 'after', at);
  const { items } = await call(`/${no}/timeline`, undefined, at);
  return items.filter(({ kind }) => kind === 'note-added').map(({ data }) => data.text);
};

test.concurrent.each(Object.keys(workflowFaults))('a %s ticket is restarted unasked', async (fault) => {
  const { client } = aside.temporal;
  const no = await open();
  const workflowId = `ticket/demo-vendor/${no}`;
  await workflowFaults[fault](client, workflowId);
  await until(async () => expect((await aside.store.watchdog.stall(workflowId))?.restarts.length).toBe(1));
  expect(await notesAfterRetry(no)).toEqual(['before', 'after']);
  expect(await inspectWorkflow(client, workflowId)).toMatchObject({ status: 'running', trouble: undefined });
});

test('a backup of the store alone brings open tickets back beside an empty Temporal', async () => {
  const no = await open();
  const [file, data] = [join(stack.dir, 'store.backup'), join(stack.dir, 'new-server')];
  const perennial = async (args, settings = {}) => {
    const env = {
      ...environment,
      PERENNIAL_MASTER_KEY: Buffer.from(stack.masterKey).toString('base64'),
      ...settings,
    };
    return (
      await promisify(execFile)(
        process.execPath,
        [join(rootOf(), 'packages/cli/bin/perennial.mjs'), ...args],
        { env },
      )
    ).stdout;
  };
  await perennial(['backup', file], { MONGODB_URI: stack.ready.mongodb });
  await perennial(['restore', file, '--data', data, '--yes']);
  onTestFinished(() => perennial(['down', '--data', data]));
  await perennial(['up', '--no-demo', '--detach', '--data', data, '--port-base', `${await randomBase()}`], {
    WATCHDOG: 'off',
  });
  const { restarted, unresolved } = JSON.parse(await perennial(['reconcile', '--data', data, '--json']));
  expect(restarted).toContainEqual({
    workflowId: `ticket/demo-vendor/${no}`,
    detail: 'its workflow was missing',
  });
  expect(unresolved).toEqual([]);
  expect(await notesAfterRetry(no, readReady(data))).toEqual(['before', 'after']);
});
