/** A quarterly report from the end of its quarter to the customer's mail, on the real server with the real store. */

import { lastQuarter, periodRange } from '@perennial/domain/contracts/attainment/period';
import { aContract } from '@perennial/domain/contracts/contract/testing/files';
import { reviewNumber } from '@perennial/domain/contracts/quarterly-report/review';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { chooseSettings } from '@perennial/features/testing/settings';
import type { Signing } from '@perennial/testkit/flow/sign';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { approvalNamed } from './testing/approval.ts';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';
import { waitFor } from './testing/wait-for.ts';

const timeZone = 'Asia/Shanghai';
const period = lastQuarter(Date.now(), timeZone);
const { from, to } = periodRange(period, timeZone);
let clock: number | undefined;
let world: FlowWorld;
beforeAll(async () => {
  world = await startFlowWorld('quarterly-report', { now: () => clock ?? Date.now() });
});
afterAll(() => world.stop());

const lead: Signing = { by: 'lin', role: 'lead' };
const manager: Signing = { by: 'peng', role: 'project-manager' };

/** A vendor with one contract over the last quarter, entered at `since`. */
const aDesk = async (since: number) => {
  const scope: Scope = { tenant: freshName('north'), actor: systemActor, requestId: 'test' };
  const { store } = world;
  await chooseSettings(store, { confirmByMail: false, feeVisibleTo: 'everybody' }, scope.tenant);
  clock = since;
  const year = period.slice(0, 4);
  const { version: _, ...terms } = aContract({ from: `${year}-01-01`, to: `${year}-12-31` });
  await store.contracts.put(scope, terms, { reason: undefined });
  clock = undefined;
  const contact = { name: 'An', email: 'an@acme.example' };
  await store.registers.put(
    scope,
    'customers',
    [{ id: 'acme', name: 'Acme', tier: 'standard', locale: 'zh-CN', contacts: [contact] }],
    undefined,
  );
  const peng = { id: 'peng', name: 'peng', roles: ['project-manager' as const], groups: [] };
  await store.registers.put(
    scope,
    'people',
    [{ ...peng, locale: 'en', timeZone, contacts: { email: 'peng@vendor.example' } }],
    undefined,
  );
  const key = { contract: terms.id, period };
  const review = (attempt: number) =>
    approvalNamed(
      { plain: world.temporal.client, store },
      scope,
      reviewNumber(key.contract, period, attempt),
    );
  const letters = async (no: string) =>
    (await store.deliveries.list(scope, { ticket: no, limit: 100 })).items.filter(
      ({ event }) => event === 'quarterly-report',
    );
  const become = (state: string) =>
    waitFor(
      `the report to be ${state}`,
      async () => (await store.quarterlyReports.read(scope, key))?.review?.state === state,
    );
  return { scope, key, review, letters, become };
};

const look = (...args: unknown[]): Promise<number> =>
  world.temporal.client.workflow.execute('due-quarterly-reports', {
    workflowId: freshName('due'),
    args,
    taskQueue: world.queues.flow,
  });

test('the report of a quarter that is over goes to the customer once two have signed it, and not before', async () => {
  const { scope, key, review, letters, become } = await aDesk(from);
  expect(await look()).toBe(1);
  const approval = await review(1);
  const { record } = await approval.read();
  expect(record.hash).toBe((await world.store.quarterlyReports.read(scope, key))?.hash);
  await approval.sign(lead);
  expect(await letters(approval.no)).toEqual([]);
  // Looked again while it waits: it is begun once.
  expect(await look()).toBe(0);
  await approval.sign(manager);
  await become('sent');
  const sent = await letters(approval.no);
  expect(sent.map(({ address }) => address)).toEqual(['an@acme.example']);
  expect(sent[0]?.payload.text).not.toContain(record.hash);
  expect(await look()).toBe(0);
});

test('returned, it is told to the project manager alone; sealed again, it is asked for anew', async () => {
  const { scope, key, review, letters, become } = await aDesk(from);
  await look();
  const first = await review(1);
  await first.sign({ ...lead, manifest: { verdict: 'reject', reason: 'two tickets lack a module' } });
  await become('returned');
  const [told, ...others] = await letters(first.no);
  expect([told?.address, others]).toEqual(['peng@vendor.example', []]);
  expect(told?.payload.text).toContain('two tickets lack a module');
  expect(await look()).toBe(0);
  await world.store.quarterlyReports.seal(scope, key);
  expect(await look()).toBe(1);
  const second = await review(2);
  expect((await second.read()).record.hash).toBe((await first.read()).record.hash);
  await second.sign(lead);
  await second.sign(manager);
  await become('sent');
});

test('a contract entered after the quarter has no report of it', async () => {
  await aDesk(to);
  expect(await look()).toBe(0);
});

test('sealing queues one start, which asks for the signatures of that report alone', async () => {
  const { scope, key, become } = await aDesk(from);
  await aDesk(from);
  const person: Scope = { ...scope, actor: { id: 'peng', kind: 'person', role: 'project-manager' } };
  await world.store.quarterlyReports.seal(person, key);
  await world.store.quarterlyReports.seal(person, key);
  const rows = (await world.store.starts.lease(Date.now(), 0, 100)).filter(
    ({ tenant }) => tenant === scope.tenant,
  );
  expect(rows).toHaveLength(1);
  expect(await look(rows[0].input.record)).toBe(1);
  await become('asked');
  expect(await look(rows[0].input.record)).toBe(0);
});
