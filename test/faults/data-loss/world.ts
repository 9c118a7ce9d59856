/** Small sites on PostgreSQL whose migration cannot be undone, and a whole Perennial beside them. */

import { execFile, spawn } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { startSystemPostgres } from '@perennial/connectors/testing/postgres';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { demoFreezes } from '@perennial/devstack/demo/versions';
import { isThere, sign, withPasskey } from '@perennial/legacy-erp/demo/http';
import { signInAs } from '@perennial/legacy-erp/demo/run';
import { environment } from '@perennial/scenarios/env';
import { cliPath, siteAgentPath } from '@perennial/testkit/programs';
import { startStack } from '@perennial/testkit/stack/start';
import { expect, vi } from 'vitest';
import { z } from 'zod';

const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const facts = 'echo "version=$(cat VERSION)"';
const databaseOf = (site) => site.replace('-', '_');
const settingOf = (site) => `${databaseOf(site).toUpperCase()}_DB`;
const run = async (file, args, options) => (await promisify(execFile)(file, args, options)).stdout.trim();

export const eventually = (read) => expect.poll(read, { timeout: 180_000, interval: 500 });

/** A site whose id ends in `agent` is reached only through its agent, and one that ends in `stg` is a staging site. */
export const openWorld = async (sites, closing) => {
  const home = await mkdtemp(join(tmpdir(), 'perennial-loss-'));
  closing.push(() => rm(home, { recursive: true, force: true }));
  const server = await startSystemPostgres();
  closing.push(server.stop);
  const { port } = new URL(server.url);
  const password = 'mini-password';
  const urlOf = (site, role) => `postgres://${role}:${password}@127.0.0.1:${port}/${databaseOf(site)}`;
  const envOf = (site) => ({
    PGHOST: '127.0.0.1',
    PGPORT: port,
    PGUSER: 'erp',
    PGPASSWORD: password,
    PGDATABASE: databaseOf(site),
  });
  const sh = (site, script) =>
    run('sh', ['-ec', script], { cwd: join(home, site), env: { ...environment, ...envOf(site) } });
  const roles = `CREATE ROLE erp LOGIN CREATEDB PASSWORD '${password}'; CREATE ROLE reader LOGIN PASSWORD '${password}' IN ROLE pg_read_all_data`;
  await run('psql', [server.url, '-c', roles]);
  for (const site of sites) {
    await mkdir(join(home, site, 'files'), { recursive: true });
    await sh(
      site,
      `echo 1.0.0 > VERSION; echo scan > files/L1; createdb
      psql -c "CREATE TABLE stock (lot text PRIMARY KEY, qty numeric); INSERT INTO stock VALUES ('L1', 10), ('L2', 20), ('L3', 30)"`,
    );
  }
  const settings = Object.fromEntries(sites.map((site) => [settingOf(site), urlOf(site, 'reader')]));
  const { ready, stop } = await startStack({
    services: ['intake', 'worker'],
    disposable: true,
    serviceEnv: { ...settings, PERENNIAL_SITE_FOLDERS: home },
    seed: (addresses, dir) => seedDemo({ ...addresses, dir, stories: false }),
  });
  closing.push(stop);
  const engineer = await signInAs(ready, 'engineer');
  const [lead, qa, owner] = await Promise.all(
    ['lead', 'qa', 'customer-owner'].map(async (role) => withPasskey(await signInAs(ready, role))),
  );
  const call = (method, path, body, by = lead) => by.call(method, path, z.unknown(), body);
  // The demo's change freezes would hold up every upgrade around a month's end.
  for (const { id } of demoFreezes) await call('DELETE', `/v1/registers/freezes/${id}?reason=test`);
  const rowOf = (id) => ({
    id,
    name: id,
    customer: 'acme',
    staging: id.endsWith('stg'),
    installed: [{ product: 'mini', version: '1.0.0' }],
    maintenance: { weekly: [{ days, from: '00:00', to: '24:00' }] },
    ...(id.endsWith('agent')
      ? { target: { kind: 'agent', id } }
      : {
          readOnlyConnection: `env:${settingOf(id)}`,
          target: { kind: 'script', folder: join(home, id), env: envOf(id), facts },
        }),
  });
  await call('PUT', '/v1/registers/sites', { rows: sites.map(rowOf), reason: 'new sites' });
  const { file: contract } = await call('GET', '/v1/contracts/acme-service/source');
  await call('POST', '/v1/contracts?reason=shorter+notice', {
    ...contract,
    changeNotice: { feature: '1s', emergency: '1s' },
  });
  for (const id of sites.filter((site) => site.endsWith('agent'))) {
    const { config } = await call('POST', '/v1/agents', { id, site: id, folder: join(home, id), facts });
    const file = join(home, `${id}.json`);
    await writeFile(
      file,
      JSON.stringify({ ...config, env: envOf(id), secrets: { DATABASE_URL: urlOf(id, 'erp') } }),
      { mode: 0o600 },
    );
    const agent = spawn(process.execPath, [siteAgentPath, file], {
      stdio: 'ignore',
    });
    closing.push(async () => agent.kill());
  }
  const signAll = async (approval, ...signers) => {
    await vi.waitUntil(() => isThere(lead, approval), { timeout: 180_000, interval: 500 });
    for (const signer of signers) await sign(signer, approval);
  };
  const cli = (...args) =>
    run(process.execPath, [cliPath, ...args], {
      cwd: home,
      env: {
        PATH: environment.PATH,
        HOME: home,
        LANG: 'en_US.UTF-8',
        PERENNIAL_INTAKE: ready.intake,
        PERENNIAL_KEY: lead.token,
      },
    });
  return { ready, home, engineer, lead, qa, owner, call, sh, cli, signAll };
};
