import { expect, onTestFinished, test } from 'vitest';
import { openPreventive } from '../testing/preventive.ts';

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

  for (const _ of [1, 2])
    expect(await post('/OWN-1/send', { note: '请勿重复出库' })).toEqual({
      sent: [expect.any(String)],
      unreachable: [],
    });
  expect(await t.mails('OWN-1')).toMatchObject([
    {
      address: 'owen@example.com',
      payload: { text: expect.stringMatching(/Lots are issued twice.*erp 8.1.*8.2.0.*请勿重复出库/s) },
    },
  ]);
});
