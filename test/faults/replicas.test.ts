/** Every process caches reference data. A change must still take effect on the very next request and delivery, in each. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { answersReady } from '@perennial/devstack/daemons/probe';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { randomBase } from '@perennial/devstack/ports';
import { vendorOf } from '@perennial/domain/scope/rules';
import { type Aside, openAside } from '@perennial/testkit/stack/aside';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';

const scope = vendorOf({ tenant: 'demo-vendor', requestId: 'test' });
const patience = { timeout: 90_000, interval: 100 };
const replicas = [];
let stack: TestStack;
let aside: Aside;
let intakes: string[];
let senders: number[];

/** A second process with the first one's arguments and settings. */
const replicate = async (pid, port) => {
  const partsOf = (file) => readFileSync(`/proc/${pid}/${file}`, 'utf8').split('\0').filter(Boolean);
  const [command, ...args] = partsOf('cmdline');
  const env = Object.fromEntries(partsOf('environ').map((line) => line.split(/=(.*)/s, 2)));
  const child = spawn(command, args, { env: { ...env, PORT: port }, stdio: 'ignore' });
  replicas.push(child);
  await vi.waitUntil(() => answersReady(port), patience);
  return child.pid;
};

const call = async (intake, key, path, body?) => {
  const response = await fetch(`${intake}/v1/tickets${path}`, {
    headers: { 'Authorization': `Bearer ${key}`, 'Content-Type': 'application/json' },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  return { status: response.status, json: await response.json() };
};
const asLead = async (intake, path, body) => {
  const { status, json } = await call(intake, stack.ready.keys.lead, path, body);
  expect(status, JSON.stringify(json)).toBeLessThan(300);
  return json;
};
const statusesFor = (key, path) =>
  Promise.all(intakes.map(async (intake) => (await call(intake, key, path)).status));
const open = async () => {
  const requester = { name: 'Wang Fang', email: 'wang.fang@acme.example' };
  const place = { site: 'acme-shanghai', module: 'inventory', impact: 'user', urgency: 'normal' };
  return (await asLead(intakes[0], '', { ...place, title: 'Labels', description: 'Skewed', requester })).no;
};
const reply = (intake, no) => asLead(intake, `/${no}/updates`, { text: 'We are on it' });
const statesTo = async (address, ticket) =>
  (await aside.store.deliveries.list(scope, { ticket, limit: 50 })).items
    .filter((one) => one.address === address)
    .sort((a, b) => a.seq - b.seq)
    .map(({ state, lastErrorCode }) => lastErrorCode ?? state);
const whileStopped = async (pids, work) => {
  for (const pid of pids) process.kill(pid, 'SIGSTOP');
  try {
    await work();
  } finally {
    for (const pid of pids) process.kill(pid, 'SIGCONT');
  }
};
/** Each intake writes a reply, and each sender sends one, so that all four have cached who gets it. */
const warmUp = async (address, no) => {
  const allSent = () =>
    expect.poll(async () => new Set(await statesTo(address, no)), patience).toEqual(new Set(['sent']));
  await allSent();
  for (const [i, intake] of intakes.entries())
    await whileStopped([senders[i]], () => reply(intake, no).then(allSent));
};

describe.runIf(process.platform === 'linux')('with two intake and two notification processes', () => {
  beforeAll(async () => {
    stack = await startStack({
      services: ['intake', 'worker', 'notification'],
      disposable: true,
      seed: (addresses, dir) => seedDemo({ ...addresses, dir, stories: false }),
    });
    aside = await openAside(stack);
    const [{ intake, notification }, port] = [stack.pids(), await randomBase()];
    await replicate(intake, port);
    intakes = [stack.ready.intake, `http://127.0.0.1:${port}`];
    senders = [notification, await replicate(notification, port + 1)];
  }, 300_000);
  afterAll(async () => {
    await Promise.all(replicas.map((child) => child.kill() && once(child, 'exit')));
    await aside?.close();
    await stack?.stop();
  }, 60_000);

  test('a revoked key is refused', async () => {
    const draft = { role: 'agent', name: 'bot', expiresAt: Date.now() + 3_600_000 };
    const { secret, key } = await aside.store.keys.create(scope, draft);
    for (const _ of [1, 2, 3]) expect(await statusesFor(secret, '')).toEqual([200, 200]);
    await aside.store.keys.revoke(scope, key.id, 'leaked');
    expect(await statusesFor(secret, '')).toEqual([401, 401]);
  });

  test('a removed contact gets neither the waiting mail nor the next', async () => {
    const email = 'leaver@acme.example';
    const acme = await aside.store.registers.get(scope, 'customers', 'acme');
    const setContacts = (contacts) =>
      aside.store.registers.put(scope, 'customers', [{ ...acme, contacts }], 'test');
    await setContacts([...acme.contacts, { name: 'Leaver', email, subscribed: true }]);
    const no = await open();
    await warmUp(email, no);
    await whileStopped(senders, async () => {
      await reply(intakes[0], no);
      await setContacts(acme.contacts);
      for (const intake of intakes) await reply(intake, no);
    });
    await expect
      .poll(() => statesTo(email, no), patience)
      .toEqual(['sent', 'sent', 'sent', 'sender.noAccess']);
  });

  test('a refiled ticket is hidden from its former customer, and its waiting mail is not sent', async () => {
    const [no, email] = [await open(), 'wang.fang@acme.example'];
    await warmUp(email, no);
    expect(await statusesFor(stack.ready.keys.customer, `/${no}`)).toEqual([200, 200]);
    await whileStopped(senders, async () => {
      await reply(intakes[0], no);
      const requester = { name: 'Zhao Lei', email: 'zhao.lei@bohai.example' };
      await asLead(intakes[1], `/${no}/refile`, { site: 'bohai-tianjin', messages: [], requester });
      expect(await statusesFor(stack.ready.keys.customer, `/${no}`)).toEqual([404, 404]);
    });
    await expect
      .poll(() => statesTo(email, no), patience)
      .toEqual(['sent', 'sent', 'sent', 'sender.noAccess']);
  });
});
