import { allServices } from '@perennial/domain/contracts/contract/testing/files';
import { expect, onTestFinished, test } from 'vitest';
import { openLearners } from '../../../testing/learners.ts';
import { aBody, aContract } from '../../../testing/tenant.ts';

test('a P1 after the last day is accepted without an SLA, counts nowhere, and the account manager is notified', async () => {
  const { store, system, clock, post, mail, close } = await openLearners();
  onTestFinished(close);
  const site = await store.registers.get(system, 'sites', 'acme-shanghai');
  await store.registers.put(system, 'sites', [{ ...site, accountManager: 'mei' }], 'agreed');
  const terms = { title: 'Gold 2026', to: '2026-02-14', services: allServices() };
  await store.contracts.put(system, aContract('acme', terms), { reason: 'agreed' });
  clock.now = Date.parse('2026-02-15T00:00:00+08:00');
  const { status, json } = await post('ada', 'tickets', aBody(), 'once');
  await post('ada', 'tickets', aBody(), 'once');
  expect([status, json]).toMatchObject([201, { level: 'P1', uncovered: true, clocks: [] }]);
  expect(await mail(json.no)).toMatchObject([
    { recipient: 'mei', payload: { text: expect.stringContaining('Gold 2026 ended on 2026-02-14') } },
  ]);
  expect(await store.entitlements.ofTicket(system, json.no)).toBeUndefined();
  clock.now += 60_000;
  expect(
    (await store.quarterlyReports.read(system, { contract: 'acme-2026', period: '2026-Q1' })).facts.tickets,
  ).toEqual([]);
});
