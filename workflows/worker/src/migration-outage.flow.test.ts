import { postgresDatabase } from '@perennial/activities/delivery/migration/testing/least-privileged';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { expect, onTestFinished, test } from 'vitest';
import { startFlowWorld } from './testing/flow-world.ts';
import { openDrafted } from './testing/migration/unedited.ts';
import { openWholeRun } from './testing/migration/whole-run.ts';
import { waitFor } from './testing/wait-for.ts';

const ddl = 'CREATE TABLE item (id int PRIMARY KEY)';
/** No server listens there. The port of a stopped server could be taken by another test's. */
const unreachable = 'postgres://site:site-password@127.0.0.1:1/postgres';
/** Temporal's PENDING_ACTIVITY_STATE_STARTED. */
const started = 2;

test('migrations whose source is down do not hold up another one', async () => {
  const secrets = new Map<string, string>();
  const server = await startPostgres();
  onTestFinished(server.stop);
  const world = await startFlowWorld('outage', { secrets });
  onTestFinished(world.stop);
  const lost = await postgresDatabase(server, ddl);
  const first = await openDrafted(world, secrets, [lost, await postgresDatabase(server, ddl)]);
  const stalled = [first];
  // More than the worker has slots, even with those that throttled readers may lend.
  while (stalled.length < 9) stalled.push(await openWholeRun(world, first.plan));
  secrets.set(first.plan.source.connection, unreachable);
  for (const run of stalled) await run.say('start', {});

  const isProbing = async (run) => {
    const { workflow } = await run.record();
    const { raw } = await world.temporal.client.workflow.getHandle(workflow.id).describe();
    return raw.pendingActivities.some(
      ({ activityType, state }) => activityType.name === 'probe' && state === started,
    );
  };
  // If they kept their slots, the worker would never run them all at once.
  await waitFor('all stalled runs to probe', async () =>
    (await Promise.all(stalled.map(isProbing))).every(Boolean),
  );

  const old = await postgresDatabase(server, `${ddl}; INSERT INTO item VALUES (7)`);
  const fresh = await postgresDatabase(server, ddl);
  await (await openDrafted(world, secrets, [old, fresh])).toGo();
  expect(await fresh.run('SELECT id FROM item')).toEqual([['7']]);
}, 300_000);
