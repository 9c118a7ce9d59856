import { customerRow, siteRow } from '@perennial/domain/customers/register/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { defaultPlan } from '@perennial/features/prevention/health-check/rules/checklist';
import { nextDue } from '@perennial/features/prevention/health-check/rules/due';
import { aContract } from '@perennial/features/testing/tenant';
import { syncHealthCheckSchedules } from '@perennial/temporal/health-check-schedules';
import { startJob } from '@perennial/temporal/start-job';
import { freshName } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { startFlowWorld } from './testing/flow-world.ts';

const patiently = { timeout: 30_000, interval: 50 };

test('a contract’s Schedule follows its plan and opens a check, which runs until it needs a signature', async () => {
  const { store, temporal, queues, stop } = await startFlowWorld('health-check');
  onTestFinished(() => stop());
  const tenant = freshName('tenant');
  const scope = { tenant, actor: systemActor, requestId: 'test' };
  await store.registers.put(scope, 'customers', [customerRow.parse({ id: 'acme', name: 'Acme' })], undefined);
  await store.registers.put(
    scope,
    'sites',
    ['one', 'two'].map((id) => siteRow.parse({ id, name: id, customer: 'acme' })),
    undefined,
  );
  const { id, timeZone } = await store.contracts.put(
    scope,
    aContract('acme', { from: '2020-01-01', to: '2099-12-31' }),
    { reason: 'as signed' },
  );
  const plan = await store.healthCheckPlans.create(scope, {
    ...defaultPlan,
    id,
    timeZone,
    customer: 'acme',
    since: 0,
    missed: [],
    openedAt: 0,
  });
  const schedule = temporal.client.schedule.getHandle(`health-check/${tenant}/${id}`);
  for (const one of [plan, { ...plan, every: 'week', day: 7 }, { ...plan, every: 'quarter', day: 15 }]) {
    await syncHealthCheckSchedules(temporal, [one], queues.flow);
    await expect
      .poll(async () => (await schedule.describe()).info.nextActionTimes[0]?.getTime(), patiently)
      .toBe(nextDue(one, Date.now()));
  }
  await schedule.trigger();
  const checks = async () => (await store.healthChecks.list(scope)).items;
  await expect.poll(checks, patiently).toHaveLength(1);
  await startJob(temporal.client, 'health-check', { tenant, id: (await checks())[0].no }, queues.flow);
  await expect
    .poll(checks, patiently)
    .toMatchObject([{ state: 'awaitingSignature', results: [{ site: 'one' }, { site: 'two' }] }]);

  const exists = async () => {
    await syncHealthCheckSchedules(temporal, [], queues.flow);
    return schedule.describe().then(
      () => true,
      () => false,
    );
  };
  await expect.poll(exists, patiently).toBe(false);
});
