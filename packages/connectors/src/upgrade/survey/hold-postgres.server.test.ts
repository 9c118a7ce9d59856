import { existsSync } from 'node:fs';
import { builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { heldSite } from '../../testing/held-site.ts';
import { startSystemPostgres, systemPostgres } from '../../testing/postgres.ts';

const hasCron = existsSync(`${systemPostgres}/../lib/pg_cron.so`);

describe.skipIf(!systemPostgres)('PostgreSQL', () => {
  let server = {};
  const url = (user, database = 'erp') =>
    user === 'admin'
      ? server.url.replace(/postgres$/, database)
      : `postgres://${user}:s3cret@${new URL(server.url).host}/${database}`;
  const connect = async (user, database) => {
    const session = new pg.Client(url(user, database));
    session.on('error', () => session.end());
    await session.connect();
    return session;
  };
  const as = async (user, text, database) => {
    const session = await connect(user, database);
    return (await session.query(text).finally(() => session.end())).rows;
  };
  const siteOf = (user = 'erp') => heldSite('postgresql', url(user), ['erp'], 'psql -U app');
  const access = () =>
    as('admin', "SELECT unnest(datacl)::text FROM pg_database WHERE datname = 'erp' ORDER BY 1");
  beforeAll(async () => {
    server = await startSystemPostgres(hasCron ? ['-c', 'shared_preload_libraries=pg_cron'] : []);
    const roles = ['erp', 'app', 'mes', 'wms', 'reader', 'neighbour'].map(
      (name) => `CREATE ROLE ${name} LOGIN PASSWORD 's3cret';`,
    );
    await as(
      'admin',
      `${roles.join('')} CREATE ROLE clerk ROLE wms; ALTER ROLE erp CREATEDB; GRANT pg_signal_backend TO erp`,
      'postgres',
    );
    await as('erp', 'CREATE DATABASE erp', 'postgres');
    await as(
      'erp',
      `CREATE TABLE lot (id int); GRANT ALL ON lot TO app, mes; GRANT INSERT (id) ON lot TO clerk;
      GRANT SELECT ON lot TO reader; GRANT CONNECT ON DATABASE erp TO mes WITH GRANT OPTION`,
    );
  });
  afterAll(() => server.stop());

  test('holds whom the survey names, through a kill and a restore, and gives everything back', async () => {
    const [site, before, open] = [siteOf(), await access(), await connect('mes')];
    const found = await site.survey();
    expect(found).toEqual(
      expect.arrayContaining(['accounts mes', 'accounts wms', 'accounts erp ownAccount', 'sessions mes']),
    );
    const said = site.hold({ PERENNIAL_HOLD_PHASE: 'baseline' });
    expect(said).toEqual(
      expect.arrayContaining(['held mes', 'held wms', 'ended mes', 'unheld app application']),
    );
    expect([...found, ...said].join()).not.toMatch(/reader|neighbour|noPrivilege/);
    await expect(open.query('SELECT 1')).rejects.toThrow();
    const { snapshot } = builtInSteps({ engine: 'postgresql' });
    const env = {
      DATABASE_URL: url('erp'),
      PERENNIAL_SITE: 's',
      PERENNIAL_UPGRADE: 'U-1',
      PERENNIAL_ATTEMPT: '1',
    };
    site.bash(snapshot.run, env);
    site.release();
    expect(await access()).toEqual(before);
    await as(
      'erp',
      'REVOKE CONNECT ON DATABASE erp FROM PUBLIC, mes; GRANT CONNECT ON DATABASE erp TO app, reader, wms',
    );
    const changed = await access();
    expect(site.killedHold).toThrow('exit null');
    site.hold();
    site.bash(snapshot.undo, env);
    for (const user of ['mes', 'wms']) await expect(connect(user)).rejects.toThrow('permission denied');
    for (const user of ['app', 'reader']) await as(user, 'TABLE lot');
    await as('mes', 'SELECT 1', 'postgres');
    site.hold({ PERENNIAL_HOLD_PHASE: 'restored' });
    expect(site.bash('cat perennial-hold/s/*')).not.toContain('s3cret');
    expect(() => site.release({ DATABASE_URL: url('reader') })).toThrow('still held');
    site.bash('bash perennial-hold/s/release.sh', { PGPASSWORD: 's3cret' });
    expect(await access()).toEqual(changed);
    await as('erp', 'GRANT CONNECT ON DATABASE erp TO PUBLIC');
  });

  test('a role that does not own the database holds nobody, and says so', () => {
    expect(siteOf('app').hold()).toContain('unheld mes noPrivilege');
  });

  test('a release does not pass if the hold’s folder is lost', () => {
    expect(() => siteOf().release({ PERENNIAL_HAS_HELD: '1' })).toThrow('is missing');
  });

  test.skipIf(!hasCron)('pauses only the active pg_cron jobs of this database', async () => {
    const job = (name, database, active) =>
      `SELECT cron.schedule_in_database('${name}', '0 0 30 2 *', 'SELECT 1', '${database}', 'erp', ${active});`;
    const active = async () =>
      (await as('admin', 'SELECT jobname FROM cron.job WHERE active ORDER BY 1', 'postgres')).map(
        (row) => row.jobname,
      );
    await as(
      'admin',
      `CREATE EXTENSION pg_cron; ${job('close', 'erp', true)} ${job('off', 'erp', false)} ${job('theirs', 'postgres', true)}
      GRANT USAGE ON SCHEMA cron TO erp; GRANT EXECUTE ON FUNCTION cron.alter_job TO erp`,
      'postgres',
    );
    const site = siteOf();
    expect(site.hold()).toEqual(expect.arrayContaining(['held erp.close', 'unheld * unknown']));
    expect(await active()).toEqual(['theirs']);
    site.release();
    expect(await active()).toEqual(['close', 'theirs']);
    // Everyone may delete from the log of pg_cron, in the database that has the extension.
    const home = heldSite('postgresql', url('erp', 'postgres'), ['postgres'], '');
    expect(await home.survey()).not.toContainEqual(expect.stringContaining('accounts reader'));
  });

  test('an open transaction and the statement that waits for it are ended, but no idle session', async () => {
    const [site, reader, idle, migration] = [
      siteOf(),
      ...(await Promise.all(['reader', 'reader', 'erp'].map((user) => connect(user)))),
    ];
    onTestFinished(() => idle.end());
    const allowed = { PERENNIAL_END_SESSIONS: '1' };
    expect(site.endTransactions(allowed)).toEqual([]);
    await reader.query('BEGIN; TABLE lot');
    const altered = migration.query('ALTER TABLE lot ADD udi int').catch(({ code }) => code);
    await expect.poll(() => as('admin', 'SELECT 1 FROM pg_locks WHERE NOT granted')).toHaveLength(1);
    expect(site.endTransactions).toThrow(/Sessions: erp.*,reader/);
    expect(site.endTransactions(allowed)).toEqual(['ended erp', 'ended reader']);
    expect([await altered, (await idle.query('TABLE lot')).fields.length]).toEqual(['57P01', 1]);
  });

  test('a session that blocks a restore is named, and ended unless that is forbidden', async () => {
    const [site, reader] = [siteOf(), await connect('reader')];
    onTestFinished(() => reader.end());
    expect(() => site.blockers({ PERENNIAL_END_SESSIONS: '0' })).toThrow('Sessions: reader');
    expect(site.blockers()).toEqual(['ended reader']);
  });
});
