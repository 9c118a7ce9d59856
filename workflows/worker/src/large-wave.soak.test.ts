/** A wave of 5,000 sites against Temporal's limit of 2,000 pending children, scaled to 150 and 60. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { ensureProgram } from '@perennial/devstack/programs';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { connectTemporal } from '@perennial/temporal/connect';
import { ensureSearchAttributes } from '@perennial/temporal/search-attributes';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startUpgradeWorld } from './testing/upgrade/world.ts';

test('a wave with more sites than the server allows pending children finishes', {
  timeout: 420_000,
}, async () => {
  const port = await randomBase();
  const server = execFile(await ensureProgram('temporal', rootOf()), [
    'server',
    'start-dev',
    '--headless',
    '--ip',
    '127.0.0.1',
    '--port',
    `${port}`,
    '--log-level',
    'never',
    '--dynamic-config-value',
    'limit.numPendingChildExecutions.error=60',
  ]);
  onTestFinished(async () => {
    server.kill();
    await once(server, 'close');
  });
  const at = { address: `127.0.0.1:${port}`, namespace: 'default' };
  const { connection } = await vi.waitFor(() => connectTemporal(at), 60_000);
  onTestFinished(() => connection.close());
  // The foreign keyword makes `Release` a KeywordList, which the upgrade must be able to set.
  const foreign = { namespace: at.namespace, searchAttributes: { Foreign: 2 } };
  await vi.waitFor(() => connection.operatorService.addSearchAttributes(foreign), 30_000);
  await ensureSearchAttributes(connection, at.namespace);
  const world = await startUpgradeWorld(at);
  onTestFinished(world.stop);

  const sites = Array.from({ length: 150 }, (_, i) => `s${i}`);
  const upgrade = await world.open(
    sites,
    aPlan({ waves: [{ name: 'all', take: { rest: true }, parallel: 50 }] }),
  );
  await upgrade.say('start', {});
  await upgrade.sign();
  expect(await upgrade.handle.result()).toEqual({ no: upgrade.no, outcome: 'closed' });
  expect(upgrade.run()).toMatchObject({ sites: { total: 150, done: 150 } });
  expect(upgrade.run()?.waves.map(({ name }) => name)).toEqual(['all 1/3', 'all 2/3', 'all 3/3']);
});
