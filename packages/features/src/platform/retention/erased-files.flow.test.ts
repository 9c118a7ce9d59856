/** A customer's employee writes by mail, and is erased. */
import { randomBytes } from 'node:crypto';
import { personRow } from '@perennial/domain/customers/register/schema';
import { createLogger } from '@perennial/service-kit/logger';
import { contextOf } from '@perennial/store/core/bulk-client';
import { openClient } from '@perennial/store/core/client';
import { leaseErasure } from '@perennial/store/platform/erasure/testing/lease';
import { scopeOf } from '@perennial/store/platform/erasure/testing/person';
import { tick } from '@perennial/store/platform/erasure/testing/tick';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { afterAll, expect, test } from 'vitest';
import { openFebruary } from '../../testing/february.ts';
import { runTasks } from '../../testing/run-tasks.ts';

const t = await openFebruary(() => ({ master: randomBytes(32) }));
const { store, scope, world } = t;
const client = openClient(world.uri, { serverSelectionTimeoutMs: 8_000, maxPoolSize: 2 });
const { rows } = contextOf(client);
afterAll(() => Promise.all([client.close(), t.close()]));

const call = (path: string, init: RequestInit = {}) =>
  world.app.request(`/v1/${path}`, {
    ...init,
    headers: { 'authorization': `Bearer ${t.secretOf('lei')}`, 'content-type': 'message/rfc822' },
  });

const receive = async (sender: string, subject: string, files: string[] = []) => {
  world.clock.now += 60_000;
  const text = `${sender}: ${subject}`;
  const attached = Object.fromEntries(files.map((name) => [`${name}.txt`, Buffer.from(name)]));
  const body = rawMail({ from: `${sender}@acme.example`, subject, text, files: attached });
  await call('inbound/email', { method: 'POST', body });
  const { message } = await rows.inbound.findOne({ 'message.receivedAt': world.clock.now });
  return { no: message.ticket, original: message.original.sha256 };
};

const archive = async (no: string) => {
  const { record } = await store.tickets.get(scope, no);
  const closed = { ...record, state: 'closed', rev: record.rev + 1 };
  const workflowId = `ticket/north/${no}`;
  await store.tickets.flush({ workflowId, runId: 'run', record: closed, events: [], archive: true });
};

const refusedOnHold = async (step) => {
  await store.retention.placeHold(scope, 'dispute');
  await expect(step()).rejects.toMatchObject({ code: 'retention.onHold' });
  await store.retention.releaseHold(scope, 'settled');
};

const erase = async (person: string) => {
  await store.erasures.ask(scopeOf('adm'), person, 'written request');
  await refusedOnHold(() => store.erasures.confirm(scopeOf('sec'), person));
  await store.erasures.confirm(scopeOf('sec'), person);
  do {
    for (let job = await leaseErasure(store, world.clock.now, 30_000); job;)
      job = await store.erasures.page(job, 30_000);
    if ((await store.erasures.get(scope, person)).review.open > 0)
      await refusedOnHold(() => tick(store, scopeOf('adm'), person));
  } while (await tick(store, scopeOf('adm'), person, ({ excerpt }) => excerpt !== 'screenshot.txt'));
  expect(await store.erasures.get(scope, person)).toMatchObject({ state: 'done' });
};

/** Every stored file: a mail by its sender, any other by its text. */
const storedFiles = async () => {
  const texts = [];
  for (const { meta } of await rows.attachments.find().toArray())
    texts.push(Buffer.from((await store.attachments.get(scope, meta.sha256)).bytes).toString());
  return texts.map((text) => /^From: (\w+)@/m.exec(text)?.[1] ?? text).sort();
};

test("the purge deletes an erased person's mails and ticked files, but nothing that another record uses", async () => {
  const people = ['owen', 'zhao'].map((id) =>
    personRow.parse({
      id,
      name: `${id} of Acme`,
      customer: 'acme',
      contacts: { email: `${id}@acme.example` },
    }),
  );
  await store.registers.put(scope, 'people', people, 'test');
  const opening = await receive('owen', 'Picking list is empty', ['screenshot']);
  const subject = `Re: [${opening.no}] Picking list is empty`;
  await receive('zhao', 'Labels do not print', ['logo']);
  await receive('owen', subject, ['logo', 'passport']);
  await archive(opening.no);
  // Inbound messages expire, so these mails must be found without them.
  await rows.inbound.deleteMany({});
  await receive('owen', 'Automatic reply: out of office', ['holiday']);
  const before = await storedFiles();
  expect(before).toEqual(['holiday', 'logo', 'owen', 'owen', 'owen', 'passport', 'screenshot', 'zhao']);

  await erase('owen');
  world.clock.now += 2 * 86_400_000;
  const purge = () => runTasks('retention', { store, logger: createLogger('worker', 'silent') });
  await store.retention.placeHold(scope, 'dispute');
  await purge();
  expect(await storedFiles()).toEqual(before);
  await store.retention.releaseHold(scope, 'settled');
  await purge();
  expect(await storedFiles()).toEqual(['logo', 'screenshot', 'zhao']);
  expect([
    await rows.chunks.countDocuments(),
    await rows.attachments.countDocuments({ erased: true }),
  ]).toEqual([3, 0]);
  expect(await (await call(`attachments/${opening.original}`)).text()).toContain('its sender was erased');
});
