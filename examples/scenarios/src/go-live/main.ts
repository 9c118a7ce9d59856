/** `npm run demo:go-live -- northwind.bacpac`: a SQL Server export goes into an empty database and into Tryton, through a site agent. */
import { fork } from 'node:child_process';
import { on, once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { readReady } from '@perennial/devstack/ready';
import { agentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';
import { say } from '@perennial/legacy-erp/demo/program';
import { z } from 'zod';
import { installPostgres } from '../tryton/database.ts';
import { installTryton, oldVersion } from '../tryton/install.ts';
import { playDemo } from '../tryton/play.ts';
import { exampleFile } from '../tryton/run.ts';
import { customer, dataDir, type People, perennial, startVendor, stopPerennial } from '../tryton/vendor.ts';
import { until } from '../tryton/wait.ts';
import type { Defer } from '../tryton/world.ts';
import { bridge } from './bridge.ts';
import { confirm } from './confirm.ts';
import { migrate } from './migrate.ts';

const site = 'ningbo';

type Ask = (message: object) => Promise<unknown>;

const startCustomer = (home: string, defer: Defer): Ask => {
  const asUser = process.getuid?.() === 0 ? [] : ['--map-current-user', '--keep-caps'];
  const options = { execPath: 'unshare', execArgv: ['--net', ...asUser, process.execPath] };
  const child = fork(new URL('customer.ts', import.meta.url), [home], options);
  const answers = on(child, 'message', { close: ['exit'] });
  const exited = new Promise((resolve) => child.once('exit', resolve).once('error', resolve));
  defer(() => {
    if (child.connected) child.disconnect();
    return exited;
  });
  return async (message) => {
    if (child.connected) child.send(message);
    const { done, value } = await answers.next();
    if (done) throw new Error('The customer’s side has failed; see its message above.');
    return value[0];
  };
};

/** The agent calls the console, as it does behind a production proxy. */
const connectAgent = async ({ lead: { call } }: People, folder: string, ask: Ask): Promise<void> => {
  await call('PUT', '/v1/registers/sites', z.unknown(), { rows: [{ id: site, name: '宁波工厂', customer }] });
  const { config } = await call('POST', '/v1/agents', z.object({ config: agentConfig }), {
    id: site,
    site,
    folder,
  });
  const url = readReady(dataDir)?.console ?? config.url;
  await bridge({ path: join(folder, 'outbound') }, { host: '127.0.0.1', port: Number(new URL(url).port) });
  const databases = z.object({ copy: z.string(), tryton: z.string() }).parse(await ask({ ...config, url }));
  for (const [name, database] of Object.entries(databases))
    await call('POST', '/v1/secrets', z.unknown(), {
      name: name.toUpperCase(),
      value: `${database}?agent=${site}`,
    });

  const direct = connect(Number(new URL(databases.tryton).port), '127.0.0.1');
  const outcome = await once(direct, 'connect').catch(({ code }: NodeJS.ErrnoException) => code);
  confirm('a direct connection to the database', outcome, 'ECONNREFUSED');
  const agents = z.object({ items: z.array(z.object({ seenAt: z.string().optional() })) });
  await until('the agent', async () => (await call('GET', '/v1/agents', agents)).items[0]?.seenAt);
};

playDemo(async (defer, keep, [file = '']) => {
  if (process.platform !== 'linux') throw new Error('This demo needs Linux.');
  if (!existsSync(file))
    throw new Error('Give the path of a Northwind export: npm run demo:go-live -- northwind.bacpac');
  const home = await mkdtemp(join(tmpdir(), 'perennial-go-live-'));
  defer(() => rm(home, { recursive: true, force: true }));
  // Under root, PostgreSQL runs as another user.
  await chmod(home, 0o755);
  // Nothing can be downloaded inside the customer's network.
  await Promise.all([installTryton(oldVersion), installPostgres(home)]);
  const ask = startCustomer(home, defer);
  defer(stopPerennial);
  const people = await startVendor({ PERENNIAL_DATABASE_HOSTS: 'public' });
  if (keep)
    say(
      `to use the CLI as the lead: export PERENNIAL_INTAKE=${people.lead.intake} PERENNIAL_KEY=${people.lead.token}`,
    );
  await connectAgent(people, home, ask);

  await perennial(people.engineer, 'migrate', 'upload', 'northwind', resolve(file));
  const from = ['--site', site, '--kind', 'bacpac', '--source', 'upload:northwind'];
  await migrate(people, join(home, 'copy.yaml'), ...from, '--target', 'secret:COPY', '--create-target');
  const mapping = exampleFile('from-northwind.yaml');
  await migrate(
    people,
    join(home, 'tryton.yaml'),
    ...from,
    '--target',
    'secret:TRYTON',
    '--mapping',
    mapping,
  );
  await ask({});
  say('every statement is confirmed');
});
