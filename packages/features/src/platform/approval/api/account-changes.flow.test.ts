import { expect, onTestFinished, test } from 'vitest';
import { openPreventive } from '../../../testing/preventive.ts';

test('a changed address is shown beside the person’s later signatures only', async () => {
  const t = await openPreventive();
  onTestFinished(t.close);
  const [before, after] = [await t.asked({ policy: 'customer' }), await t.asked({ policy: 'customer' })];
  await t.sign('owen', before.no);
  t.clock.now += 1_000;
  const owen = await t.store.registers.get(t.scope, 'people', 'owen');
  await t.store.registers.put(
    t.scope,
    'people',
    [{ ...owen, contacts: { email: 'other@example.com' } }],
    'moved',
  );
  await t.sign('owen', after.no);
  const changesOf = async ({ no }) =>
    (await t.say('owen', 'GET', `/v1/approvals/${no}`)).json.signatures[0].accountChanges;
  expect(await changesOf(before)).toBeUndefined();
  expect(await changesOf(after)).toMatchObject([{ kind: 'address', by: 'lead' }]);
});
