/**
 * The customer's network: PostgreSQL, a freshly installed Tryton and the site agent, in a network namespace of their own.
 * It answers two messages from the demo: the agent's configuration, and then the request to check the result.
 */
import { on } from 'node:events';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { agentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';
import { superviseAgent } from '../demo/agents.ts';
import { startServer } from '../tryton/database.ts';
import { initialise, oldVersion, releases } from '../tryton/install.ts';
import { playDemo } from '../tryton/play.ts';
import { run } from '../tryton/run.ts';
import { control } from '../tryton/sites.ts';
import { bridge } from './bridge.ts';
import { confirmCopy, confirmTryton } from './confirm.ts';

playDemo(async (defer, _keep, [folder = '']) => {
  const messages = on(process, 'message', { close: ['disconnect'] });
  await run('ip', ['link', 'set', 'lo', 'up']);
  const server = await startServer(folder);
  defer(server.stop);
  const [copy, database] = [await server.createDatabase('northwind'), await server.createDatabase('tryton')];
  await initialise(database, folder, 'party', 'product');

  const first = await messages.next();
  if (first.done) return;
  const config = agentConfig.parse(first.value[0]);
  await bridge(
    { host: '127.0.0.1', port: Number(new URL(config.url).port) },
    { path: join(folder, 'outbound') },
  );
  defer((await superviseAgent({ ...config, databases: [server.host] })).stop);
  process.send?.({ copy, tryton: database });

  if ((await messages.next()).done) return;
  await confirmCopy(server, copy);
  await symlink(join(releases, oldVersion), join(folder, 'current'));
  const site = { folder, database, env: { PORT: '8000', PATH: '/usr/bin:/bin' } };
  defer(() => control(site, 'stop'));
  await control(site, 'start');
  await confirmTryton('http://127.0.0.1:8000/tryton/');
  process.send?.('confirmed');
  await messages.next();
});
