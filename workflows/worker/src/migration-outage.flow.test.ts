import { postgresDatabase } from '@perennial/activities/migration/testing/least-privileged';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { expect, onTestFinished, test } from 'vitest';
import { startFlowWorld } from './testing/flow-world.ts';
import { openDrafted } from './testing/migration/unedited.ts';

const ddl = 'CREATE TABLE item (id int PRIMARY KEY)';

test('migrations whose source is down do not hold up another one', async () => {
  const secrets = new Map<string, string>();
  const [up, down] = await Promise.all([startPostgres(), startPostgres()]);
  onTestFinished(up.stop);
  const world = await startFlowWorld('outage', { secrets });
  onTestFinished(world.stop);
  const lost = await postgresDatabase(up, ddl);
  const unused = await postgresDatabase(up, ddl);
  const stalled = [];
  // More than the worker has slots, even with those that throttled readers may lend.
  for (let i = 0; i < 9; i += 1) stalled.push(await openDrafted(world, secrets, [lost, unused]));
  await down.stop();
  for (const [name, url] of secrets) if (url === lost.url) secrets.set(name, down.url);
  for (const run of stalled) await run.say('start', {});

  const old = await postgresDatabase(up, `${ddl}; INSERT INTO item VALUES (7)`);
  const fresh = await postgresDatabase(up, ddl);
  await (await openDrafted(world, secrets, [old, fresh])).toGo();
  expect(await fresh.run('SELECT id FROM item')).toEqual([['7']]);
}, 100_000);
