import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { siteRow } from '@perennial/domain/customers/register/schema';
import { openAt } from '@perennial/store/testing/open-at';
import { expect, onTestFinished, test } from 'vitest';
import { openPreventive } from '../../testing/preventive.ts';
import { reducerFlow } from '../../testing/reducer-flow.ts';

test('an advisory for the vendor’s product needs no SBOM, and is sent once to each affected owner', async () => {
  const t = await openPreventive();
  onTestFinished(() => t.close());
  const post = async (path, body = {}) => (await t.post('lei', `/v1/advisories${path}`, body)).json;
  const site = await t.store.registers.get(t.scope, 'sites', 'acme-shanghai');
  const installed = [{ product: 'erp', version: '8.1' }];
  await t.store.registers.put(t.scope, 'sites', [{ ...site, installed }], 'upgrade');
  const verdictOf = async (id, introduced, fixed) => {
    const ranges = [{ type: 'SEMVER', events: [{ introduced }, { fixed }] }];
    const affected = [{ package: { ecosystem: 'vendor', name: 'ERP' }, ranges }];
    await post('', { id, modified: '2026-01-01T00:00:00Z', summary: 'Lots are issued twice', affected });
    const { sites } = (await t.say('lei', 'GET', `/v1/advisories/${id}`)).json;
    return sites.find((one) => one.site === site.id);
  };
  expect(await verdictOf('OWN-1', '8.0.0', '8.2.0')).toMatchObject({
    verdict: 'affected',
    ticket: expect.stringMatching(/^T-/),
  });
  expect(await verdictOf('OWN-2', '8.2', '8.10')).toMatchObject({ verdict: 'unaffected' });
  expect((await post('/OWN-2/send')).errors[0].code).toBe('unaffected');

  for (const sent of [[expect.any(String)], []])
    expect(await post('/OWN-1/send', { note: '请勿重复出库' })).toEqual({ sent, unreachable: [] });
  expect(await t.mails('OWN-1')).toMatchObject([
    {
      address: 'owen@example.com',
      payload: { text: expect.stringMatching(/Lots are issued twice.*erp 8.1.*8.2.0.*请勿重复出库/s) },
    },
  ]);
});

test('deadlines and tickets follow a correction or a withdrawal, and customers hear only what is new', async () => {
  const t = await openPreventive();
  onTestFinished(() => t.close());
  t.world.flow.answer = reducerFlow(t.store, t.deps.now).answer;
  const rows = ['5.3', '5.4'].map((version, i) =>
    siteRow.parse({
      id: `plant-${i}`,
      name: `Plant ${version}`,
      customer: 'acme',
      modules: ['inventory'],
      installed: [{ product: 'mes', version }],
    }),
  );
  await t.store.registers.put(t.scope, 'sites', rows, 'test');
  const write = (introduced, severity = 'critical') => {
    t.clock.now += 1_000;
    const ranges = [{ type: 'ECOSYSTEM', events: [{ introduced }, { fixed: '5.5' }] }];
    const affected = [{ package: { ecosystem: 'vendor', name: 'mes' }, ranges }];
    const modified = new Date(t.clock.now).toISOString();
    return t.post('lei', '/v1/advisories', {
      id: 'SA-1',
      modified,
      affected,
      database_specific: { severity },
    });
  };
  const get = async () => (await t.say('lei', 'GET', '/v1/advisories/SA-1')).json;
  const open = (site) => openAt(t.store, t.scope, site);
  const seen = new Set();
  const newMails = async (step = 'send') => {
    expect((await t.post('lei', `/v1/advisories/SA-1/${step}`)).status).toBe(200);
    const fresh = (await t.mails('SA-1')).filter(({ id }) => !seen.has(id));
    for (const { id } of fresh) seen.add(id);
    return fresh.map(
      ({ payload }) =>
        `${/Correction|withdrawn|affects/.exec(payload.subject)} ${payload.text.match(/Plant 5\.\d/g)}`,
    );
  };
  await write('5.4');
  expect(await newMails()).toEqual(['affects Plant 5.4']);
  const before = await get();
  expect(before.range).toEqual({ product: 'mes', introduced: '5.4', fixed: '5.5' });
  await write('5.4', 'high');
  expect(Date.parse((await get()).dueAt) - Date.parse(before.dueAt)).toBe(23 * dayMs);
  expect(await newMails()).toEqual([]);
  await write('5.3');
  expect(await newMails()).toEqual(['affects Plant 5.3']);
  expect(await open('plant-0')).toHaveLength(1);
  await write('5.4');
  expect([await newMails(), await open('plant-0')]).toEqual([['Correction Plant 5.3'], []]);
  expect([await newMails('withdraw'), await open('plant-1')]).toEqual([['withdrawn Plant 5.4'], []]);
  expect([await newMails('withdraw'), await newMails()]).toEqual([[], []]);
});
