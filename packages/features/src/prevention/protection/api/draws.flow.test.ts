import { expect, onTestFinished, test } from 'vitest';
import { openPreventive } from '../../../testing/preventive.ts';
import { openDueReview } from '../../security-review/actions/open.ts';
import { runReview } from '../../security-review/actions/run.ts';

test('a review draws once if it could list the accounts, and only a scheduled one is never refused', async () => {
  const t = await openPreventive({
    security: { included: true, entitlement: { unit: 'count', amount: 1, per: 'year' } },
  });
  onTestFinished(t.close);
  const site = '/v1/sites/acme-shanghai';
  await t.say('lei', 'PUT', `${site}/security-policy`, { everyDays: 1 });
  const start = () => t.post('lei', `${site}/security-reviews`);
  const run = (id, result) =>
    runReview(t.deps, async () => ({ evidence: '', ...result }), { tenant: 'north', id });

  await run((await start()).json.no, { outcome: 'refused' });
  expect(await t.used('security')).toMatchObject({ reserved: 0, drawn: 0 });
  const { no } = (await start()).json;
  for (const _ of [1, 2]) await run(no, { outcome: 'ok', rows: [['app']] });
  expect(await t.used('security')).toMatchObject({ reserved: 0, drawn: 1 });
  expect((await start()).json.code).toBe('entitlement.exhausted');
  expect((await t.store.securityReviews.get(t.scope, no)).state).toBe('awaitingDecisions');

  t.clock.now += 86_400_000;
  await openDueReview(t.deps, await t.store.securityPolicies.get(t.scope, 'acme-shanghai'));
  expect((await t.store.securityReviews.list(t.scope, { state: 'running' })).items).toHaveLength(1);
});
