/** Background jobs, from the store through the relay and Temporal to the worker. */

import { aNotice } from '@perennial/domain/contracts/change-notice/testing/a-notice';
import { customerRow, personRow } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { type RelayDeps, relayOnce } from '@perennial/intake/relay/relay';
import { createLogger } from '@perennial/service-kit/logger';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { startJob } from '@perennial/temporal/start-job';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';

const tenant = freshName('tenant');
const scopeOf = (id: string): Scope => ({
  tenant,
  actor: { id, kind: 'person', role: 'administrator', roles: ['administrator'] },
  requestId: 'test',
});
const scope = scopeOf('ann');
let world: FlowWorld;
beforeAll(async () => {
  world = await startFlowWorld('background');
});
afterAll(() => world.stop());

const relay = (over: Partial<RelayDeps> = {}): Promise<number> =>
  relayOnce({
    store: world.store,
    now: Date.now,
    logger: createLogger('test', 'silent'),
    isTransient: () => false,
    start: async () => {},
    startJob: (kind, job) => startJob(world.temporal.client, kind, job, world.queues.flow),
    ...over,
  });
const deliveries = async (event: string) =>
  (await world.store.deliveries.list(scope, { limit: 100 })).items.filter((one) => one.event === event);

test('an erasure that was queued while Temporal was down runs afterwards, and its workflow carries ids only', async () => {
  const { store, temporal } = world;
  const person = personRow.parse({
    id: 'p7',
    name: 'Quirina Zwick',
    contacts: { email: 'zwick@example.com' },
  });
  await store.registers.put(scope, 'people', [person], undefined);
  const link = { person: 'p7', purpose: 'invitation', email: 'zwick@example.com', expiresAt: 0 } as const;
  await store.identity.links.create(scope, link, { reason: 'joins' });
  await store.erasures.ask(scope, 'p7', 'asked by letter');
  await store.erasures.confirm(scopeOf('bob'), 'p7');
  expect(await relay({ startJob: () => Promise.reject(new Error('Temporal is down')) })).toBe(1);
  expect(await relay({ now: () => Date.now() + 31_000 })).toBe(1);

  const handle = temporal.client.workflow.getHandle(jobWorkflowId('erasure', { tenant, id: 'p7' }));
  await handle.result();
  expect(await store.erasures.get(scope, 'p7')).toMatchObject({ state: 'done' });
  expect(JSON.stringify(await store.registers.get(scope, 'people', 'p7'))).not.toMatch(/zwick/i);
  const { payloadCodecs: [codec] = [] } = temporal.client.options.loadedDataConverter;
  const payloads = ((await handle.fetchHistory()).events ?? []).flatMap((event) => [
    ...(event.workflowExecutionStartedEventAttributes?.input?.payloads ?? []),
    ...(event.activityTaskScheduledEventAttributes?.input?.payloads ?? []),
    ...(event.activityTaskCompletedEventAttributes?.result?.payloads ?? []),
  ]);
  const texts = (await codec?.decode(payloads))?.map(({ data }) => Buffer.from(data ?? []).toString());
  expect(texts).toContain(JSON.stringify({ tenant, id: 'p7' }));
  expect(texts?.join()).not.toMatch(/zwick/i);
});

test('a change notice is sent once, and a repeated start does not escalate it early', async () => {
  const { store, temporal, queues } = world;
  const contacts = [{ name: 'Chen Jie', email: 'chen@acme.example' }];
  await store.registers.put(
    scope,
    'customers',
    [customerRow.parse({ id: 'acme', name: 'Acme', contacts })],
    undefined,
  );
  const now = Date.now();
  const { no } = await store.changeNotices.give(
    scope,
    aNotice({ sentAt: now, acknowledgeBy: now + 3_600_000 }),
  );
  const job = { tenant, id: no };
  const ended = () => temporal.client.workflow.getHandle(jobWorkflowId('change-notice', job)).result();
  expect(await relay()).toBe(1);
  await ended();
  await startJob(temporal.client, 'change-notice', job, queues.flow);
  await ended();
  expect(await deliveries('change-notice')).toMatchObject([{ id: `notice/${tenant}/${no}/told/0/email` }]);
  expect(await store.changeNotices.get(scope, no)).not.toHaveProperty('escalatedAt');
});

test.each(['erasure', 'sla-recalculation', 'migration-issue', 'change-notice'] as const)(
  'the %s workflow ends if a restore has removed its row',
  async (kind) => {
    const job = { tenant, id: 'lost' };
    await startJob(world.temporal.client, kind, job, world.queues.flow);
    await expect(
      world.temporal.client.workflow.getHandle(jobWorkflowId(kind, job)).result(),
    ).resolves.toBeUndefined();
  },
);
