/** A lost agent and idle readers during a migration that raises prices by 5 %, so that a second run would show. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { startSystemPostgres } from '@perennial/connectors/testing/postgres';
import { systemActor } from '@perennial/domain/scope/rules';
import { openAside } from '@perennial/testkit/stack/aside';
import { expect, onTestFinished, test } from 'vitest';
import { makeFolder, planOf, releaseOf } from './sites/common.ts';
import { mysqlEngine } from './sites/mysql-engine.ts';
import { eventually, openPlatform } from './sites/platform.ts';
import { postgresEngine } from './sites/postgres-engine.ts';

/** `early` has a reader from before the stop, and `late` one that comes after the hold. */
const sites = ['stg', 'lost', 'early', 'late'];
const scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'test' };
const name = '客户😀𠮷';

/** The migration waits for as long as the site has the file `wait`. */
const productOf = ({ name: engine, client }) => ({
  product: 'mini',
  engine,
  folders: ['upload'],
  exclude: { databases: ['*'], accounts: ['site'] },
  commands: {
    version: 'cat VERSION',
    stop: 'touch stopped',
    start: 'rm -f stopped',
    install: 'echo "$PERENNIAL_TO" >VERSION',
    migrate: {
      run: `sql() { ${client}; }
touch migrating; while [ -e wait ]; do sleep 0.2; done
sql 'UPDATE item SET price = price * 1.05'; sql 'ALTER TABLE item ADD udi int'`,
      timeoutMs: 30_000,
    },
  },
  checks: [{ id: 'up', probe: { kind: 'command', run: 'echo up' }, expect: { equals: 'up' } }],
});

test.for([
  ['PostgreSQL', postgresEngine, startSystemPostgres],
  ['MariaDB', mysqlEngine, () => startMariadb(['--skip-log-bin', '--init-connect=SET NAMES utf8'])],
])('on %s, each site is upgraded once or is as it was', { timeout: 900_000 }, async ([, engine, start]) => {
  const closing = [];
  onTestFinished(async () => {
    for (const close of closing.reverse()) await close();
  });
  const server = await start();
  const home = mkdtempSync(join(tmpdir(), 'perennial-interrupted-'));
  const root = typeof server.url === 'string' ? server.url : server.url();
  const admin = await engine.connect(root);
  closing.push(() => rmSync(home, { recursive: true }), server.stop, admin.close);
  const urlOf = (pathname, username) =>
    Object.assign(new URL(root), { pathname }, username && { username, password: 'pw' }).href;
  const query = async (url, sql) => {
    const session = await engine.connect(url);
    return session.query(sql).finally(session.close);
  };
  for (const id of sites) {
    await makeFolder(home, id);
    await engine.createSite(admin, id, [id]);
    await query(
      urlOf(id, id),
      `CREATE TABLE item (id int PRIMARY KEY, name varchar(9), price decimal(9, 2)); GRANT SELECT ON item TO ${id}mes`,
    );
    await query(urlOf(id), `INSERT INTO item VALUES (1, '${name}', 100)`);
  }
  const read = async (id) => {
    const reader = await engine.connect(urlOf(id, `${id}mes`));
    closing.push(reader.close);
    await reader.query('BEGIN; SELECT * FROM item');
  };
  const items = (id) => query(urlOf(id), 'SELECT name, concat(price) FROM item');
  const reachesMigration = (id) => eventually(() => existsSync(join(home, id, 'migrating'))).toBe(true);
  const goOn = (id) => rmSync(join(home, id, 'wait'));

  const rows = sites.map((id) => ({
    id,
    installed: [{ product: 'mini', version: '1.0.0' }],
    ...(id === 'lost'
      ? { target: { kind: 'agent', id } }
      : { connection: `env:DB_${id.toUpperCase()}`, target: { kind: 'script', folder: join(home, id) } }),
  }));
  const settings = Object.fromEntries(sites.map((id) => [`DB_${id.toUpperCase()}`, urlOf(id, id)]));
  const agents = { lost: { secrets: { DATABASE_URL: urlOf('lost', 'lost') } } };
  const world = await openPlatform({ home, rows, settings, agents }, closing);
  const aside = await openAside(world.stack);
  closing.push(aside.close);
  await world.call('POST', '/v1/products', productOf(engine));
  await world.call('POST', '/v1/releases', releaseOf('mini'));
  for (const id of ['lost', 'late']) writeFileSync(join(home, id, 'wait'), '');
  await read('early');
  const upgrade = await world.start(planOf('mini', sites));

  const loseAgent = async () => {
    await reachesMigration('lost');
    world.agents.lost.kill('SIGKILL');
    goOn('lost');
    const subjects = async () =>
      (await aside.store.deliveries.list(scope, { ticket: upgrade.no, limit: 100 })).items.map(
        ({ payload }) => payload.subject,
      );
    await expect
      .poll(subjects, { timeout: 120_000, interval: 1_000 })
      .toContainEqual(expect.stringMatching(/失联|cannot be reached/));
    await upgrade.reaches('lost', { state: 'blocked' });
    world.startAgent('lost');
    await world.cli('upgrade', 'retry', upgrade.no, '--site', 'lost');
  };
  const readLate = async () => {
    await reachesMigration('late');
    await read('late');
    goOn('late');
  };
  await Promise.all([loseAgent(), readLate()]);

  await upgrade.reaches('lost', { outcome: 'done' });
  await upgrade.reaches('early', { outcome: 'done' });
  await upgrade.reaches('late', { outcome: 'rolled-back', rollback: { verdict: 'passed' } });
  expect(await Promise.all(['lost', 'early', 'late'].map(items))).toEqual([
    [[name, '105.00']],
    [[name, '105.00']],
    [[name, '100.00']],
  ]);
  for (const id of ['early', 'late'])
    expect((await upgrade.site(id)).writerHolds.flatMap(({ writers }) => writers)).toContainEqual(
      expect.objectContaining({ state: 'ended', name: expect.stringContaining(`${id}mes`) }),
    );
});
