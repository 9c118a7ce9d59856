/** A store that is put back behind Perennial's back, and a backup that moves to a new machine. */

import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { promisify } from 'node:util';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { environment } from '@perennial/devstack/env';
import type { DemoKeyName } from '@perennial/devstack/ready';
import { snapshot } from '@perennial/store/platform/audit/testing/snapshot';
import { cliPath } from '@perennial/testkit/programs';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { checkedStopMs, stopCheckedWithoutFigures } from '../stop-checked.ts';

let stack: TestStack;
beforeAll(async () => {
  stack = await startStack({
    services: ['intake', 'worker'],
    mail: false,
    disposable: true,
    seed: (addresses, dir) => seedDemo({ ...addresses, dir, stories: false }),
  });
});
afterAll(() => stopCheckedWithoutFigures(stack), checkedStopMs);

const call = async (as: DemoKeyName, path: string, body?: object) => {
  const response = await fetch(`${stack.ready.intake}/v1/tickets${path}`, {
    headers: { 'Authorization': `Bearer ${stack.ready.keys?.[as]}`, 'Content-Type': 'application/json' },
    ...(body ? { method: 'POST', body: JSON.stringify(body) } : {}),
  });
  return { status: response.status, text: await response.text() };
};
const open = async (as: DemoKeyName, site: string, more = {}): Promise<string> => {
  const facts = { module: 'inventory', impact: 'site', urgency: 'critical', requester: { name: 'Li Wei' } };
  return JSON.parse(
    (await call(as, '', { ...facts, ...more, site, title: `At ${site}`, description: 'down' })).text,
  ).no;
};
const write = (as: DemoKeyName, no: string, text: string) =>
  vi.waitFor(async () => expect(await call(as, `/${no}/messages`, { text })).toMatchObject({ status: 200 }), {
    timeout: 60_000,
    interval: 200,
  });
const perennial = async (args: string[], env = {}) => {
  const options = { env: { ...environment, ...env } };
  return JSON.parse(
    (await promisify(execFile)(process.execPath, [cliPath, ...args, '--json'], options)).stdout,
  );
};

test("after an unreported restore, Bohai does not get Acme's number, even from a new intake that cannot reach Temporal", async () => {
  const restore = await snapshot(stack.ready.mongodb);
  const acme = await open('customer', 'acme-shanghai');
  await write('customer', acme, 'from Acme');
  await restore();

  const { intake = Number.NaN, temporal = Number.NaN } = stack.pids();
  process.kill(temporal, 'SIGSTOP');
  let bohai: string;
  try {
    process.kill(intake, 'SIGKILL');
    bohai = await vi.waitFor(() => open('customerBohai', 'bohai-tianjin'), {
      timeout: 60_000,
      interval: 200,
    });
  } finally {
    process.kill(temporal, 'SIGCONT');
  }
  expect([acme, bohai]).toEqual(['T-1001', 'T-1002']);
  await write('customerBohai', bohai, 'confidential');

  expect(await perennial(['reconcile', '--data', stack.dir])).toMatchObject({
    recovered: [{ workflowId: `ticket/demo-vendor/${acme}` }],
    restarted: [],
    unresolved: [],
  });
  expect((await call('customer', `/${bohai}`)).status).toBe(404);
  const { text } = await call('customer', `/${acme}/timeline`);
  expect([text.includes('from Acme'), text.includes('confidential')]).toEqual([true, false]);
  expect((await call('customerBohai', `/${bohai}/timeline`)).text).toContain('confidential');
});

// The restore starts a MongoDB of its own and builds every index, which takes minutes on a busy machine.
test('a backup of the running stack restores into an empty folder, given only the master key', {
  timeout: 400_000,
}, async () => {
  const [file, empty] = [join(stack.dir, 'a.backup'), join(stack.dir, 'new-machine')];
  const { documents } = await perennial(['backup', file, '--data', stack.dir]);
  const masterKey = { PERENNIAL_MASTER_KEY: Buffer.from(stack.masterKey).toString('base64') };
  expect(await perennial(['restore', file, '--data', empty], masterKey)).toMatchObject({
    documents,
    temporal: 'restored',
  });
  for (const name of ['master-key', 'auth-secret.json'])
    expect(readFileSync(join(empty, name), 'utf8')).toBe(readFileSync(join(stack.dir, name), 'utf8'));
  expect(existsSync(join(empty, 'anchors'))).toBe(false);
  using temporal = new DatabaseSync(join(empty, 'temporal.db'));
  const workflows = temporal.prepare('SELECT workflow_id AS id FROM current_executions').all();
  expect(workflows.map(({ id }) => id)).toContain('ticket/demo-vendor/T-1002');
});

test('reconcile fails while an item needs a person', async () => {
  const restore = await snapshot(stack.ready.mongodb);
  const uploaded = await fetch(`${stack.ready.intake}/v1/attachments?name=log.txt`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${stack.ready.keys?.customer}`, 'Content-Type': 'text/plain' },
    body: 'lost with the restore',
  });
  const { sha256 } = await uploaded.json();
  await write('customer', await open('customer', 'acme-shanghai', { attachments: [sha256] }), 'see the log');
  await restore();
  await expect(perennial(['reconcile', '--data', stack.dir])).rejects.toMatchObject({
    code: 1,
    stdout: expect.stringContaining(`attachment ${sha256} is lost`),
  });
});
