/** Small sites on PostgreSQL whose migration cannot be undone, and a whole Perennial beside them. */

import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startSystemPostgres } from '@perennial/connectors/testing/postgres';
import { environment } from '@perennial/scenarios/env';
import { openPlatform, run } from '../sites/platform.ts';

const facts = 'echo "version=$(cat VERSION)"';
const databaseOf = (site) => site.replace('-', '_');
const settingOf = (site) => `${databaseOf(site).toUpperCase()}_DB`;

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
  const rows = sites.map((id) => ({
    id,
    installed: [{ product: 'mini', version: '1.0.0' }],
    exclude: { databases: ['*'], accounts: ['site'] },
    ...(id.endsWith('agent')
      ? { target: { kind: 'agent', id } }
      : {
          readOnlyConnection: `env:${settingOf(id)}`,
          target: { kind: 'script', folder: join(home, id), env: envOf(id), facts },
        }),
  }));
  const agents = Object.fromEntries(
    sites
      .filter((id) => id.endsWith('agent'))
      .map((id) => [id, { facts, env: envOf(id), secrets: { DATABASE_URL: urlOf(id, 'erp') } }]),
  );
  return { ...(await openPlatform({ home, rows, settings, agents }, closing)), sh };
};
