import { expect, onTestFinished, test } from 'vitest';
import { openPreventive } from '../../testing/preventive.ts';
import { chooseSettings } from '../../testing/settings.ts';

test('a backup job reports its exit code to the URL that came with the policy, until that is replaced', async () => {
  const t = await openPreventive();
  onTestFinished(() => t.close());
  const path = '/v1/sites/acme-shanghai';
  const put = (more = {}) =>
    t.say('lei', 'PUT', `${path}/backup-policy`, { rpo: '24h', rto: '4h', encrypted: false, ...more });
  const report = async (url, query) => {
    t.clock.now += 1_000;
    const { status } = await t.world.as(undefined, 'POST', new URL(url).pathname + query);
    return `${status} ${(await t.say('lei', 'GET', `${path}/backups`)).json.state}`;
  };
  const { reportUrl } = (await put()).json;
  expect(await report(reportUrl, '?exitCode=2')).toBe('200 failed');
  for (const query of ['', '?exitCode=', '?status=0'])
    expect(await report(reportUrl, query)).toMatch(/^4.. failed/);

  await chooseSettings(t.store, { optionalReasons: true });
  const changed = await put({ rto: '5h', reason: '' });
  expect([changed.status, changed.json.reportUrl]).toEqual([200, undefined]);
  expect(await report(reportUrl, '?exitCode=0')).toBe('200 ok');
  const replaced = (await t.post('lei', `${path}/backup-policy/token`)).json.reportUrl;
  expect([await report(reportUrl, '?exitCode=1'), await report(replaced, '?exitCode=1')]).toEqual([
    '401 ok',
    '200 failed',
  ]);
});
