/** The customer's systems: a production and a staging ERP, and a legacy database with its successor. */
import { execFile } from 'node:child_process';
import { chmod, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { httpSite } from '@perennial/connectors/testing/http-site';
import { startSystemPostgres } from '@perennial/connectors/testing/postgres';

const run = promisify(execFile);

const stock = `CREATE TABLE stock (lot text PRIMARY KEY, quantity int NOT NULL, counted int NOT NULL);
  INSERT INTO stock VALUES ('L1', 40, 40), ('L2', 7, 7), ('L3', 12, 12), ('L4', 5, 4)`;

const schemas = {
  production: stock,
  staging: stock,
  legacy: `CREATE TABLE t_wl (id int PRIMARY KEY, mc text NOT NULL, bz text);
    INSERT INTO t_wl VALUES (1, ' 导管 ', '旧编码 A-17'), (2, '缝合线', NULL);
    CREATE TABLE t_log (id int PRIMARY KEY)`,
  successor: 'CREATE TABLE item (id int PRIMARY KEY, name text NOT NULL)',
};

type Database = keyof typeof schemas;
type Installation = 'production' | 'staging';

export const startErp = async () => {
  const [server, rehearsal, other] = await Promise.all([
    startSystemPostgres(),
    startSystemPostgres(),
    startSystemPostgres(['-c', 'wal_level=logical']),
  ]);
  const serverOf = (name: string): string =>
    (({ production: server, staging: rehearsal })[name] ?? other).url;
  const web = await httpSite((_, response) => response.end('ERP'));
  const home = await mkdtemp(join(tmpdir(), 'perennial-erp-'));
  const urlOf = (name: Database): string => serverOf(name).replace(/postgres$/, name);
  const psql = async (url: string, sql: string): Promise<string> =>
    (await run('psql', ['-XAtc', sql, url])).stdout.trim();
  for (const { url } of [server, rehearsal])
    await psql(
      url,
      "CREATE ROLE reader LOGIN PASSWORD 'reader-password' IN ROLE pg_read_all_data, pg_monitor",
    );
  for (const [name, schema] of Object.entries(schemas)) {
    await psql(serverOf(name), `CREATE DATABASE ${name}`);
    await psql(urlOf(name as Database), schema);
  }
  for (const name of ['production', 'staging']) {
    await mkdir(join(home, name));
    await writeFile(join(home, name, 'VERSION'), '8.1\n');
  }
  const [scratch, dump] = [join(home, 'drills'), join(home, 'nightly.dump')];
  await mkdir(scratch);
  // Under root, a drill's server runs as `nobody`.
  await Promise.all([chmod(home, 0o755), chmod(scratch, 0o1777)]);
  await run('pg_dump', ['-Fc', '-f', dump, urlOf('production')]);
  return {
    home,
    scratch,
    dump,
    urlOf,
    url: web.url,
    hosts: [server, rehearsal, other, web].map(({ url }) => new URL(url).host),
    readerOf: (name: Installation): string => urlOf(name).replace(/\/\/.*@/, '//reader:reader-password@'),
    folderOf: (name: Installation): string => join(home, name),
    versionOf: async (name: Installation): Promise<string> =>
      (await readFile(join(home, name, 'VERSION'), 'utf8')).trim(),
    query: (name: Database, sql: string): Promise<string> => psql(urlOf(name), sql),
    stop: async (): Promise<void> => {
      await Promise.all([web.close(), server.stop(), rehearsal.stop(), other.stop()]);
      await rm(home, { recursive: true, force: true });
    },
  };
};
