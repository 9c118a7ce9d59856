/** Built-in backups on a PostgreSQL server with unusual settings and other people's sessions. */
import { builtInPrerequisites, builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { startSystemPostgres, systemPostgres } from '../testing/postgres.ts';
import { createScriptSite } from '../testing/script-site.ts';

const data = { engine: 'postgresql' };
const { backup, restoreCheck } = builtInSteps(data);
const prerequisites = builtInPrerequisites(data);

describe.skipIf(!systemPostgres)('PostgreSQL', () => {
  let [server, site] = [{}, {}];
  const url = (user) => `postgres://${user}:site-password@${new URL(server.url).host}/erp`;
  const sql = (text, at = url('erp')) =>
    site.must('psql -v ON_ERROR_STOP=1 "$AT" <<<"$SQL"', { AT: at, SQL: text, PGCLIENTENCODING: 'UTF8' });
  const connect = async (user) => {
    const session = new pg.Client({ connectionString: url(user), application_name: 'Navicat' });
    await session.connect();
    onTestFinished(() => session.end());
    return session;
  };
  beforeAll(async () => {
    const settings = ['client_encoding=GBK', 'array_nulls=off', 'extra_float_digits=-5', 'DateStyle=German'];
    server = await startSystemPostgres(settings.flatMap((one) => ['-c', one]));
    site = await createScriptSite({ DATABASE_URL: url('erp') });
    await sql(
      `CREATE USER erp CREATEDB PASSWORD 'site-password'; CREATE USER reader PASSWORD 'site-password';
      CREATE DATABASE erp OWNER erp`,
      server.url,
    );
    await sql(`CREATE TABLE "客户" (name text, tags text[]); INSERT INTO "客户" VALUES ('客户😀𠮷', ARRAY[NULL, 'NULL']);
      CREATE TABLE "Lot" (weight float8); INSERT INTO "Lot" VALUES (0.30000000000000004); GRANT SELECT ON "Lot" TO reader;
      CREATE TABLE bare (); CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree)`);
  });
  afterAll(() => Promise.all([server.stop(), site.remove()]));

  test('the test restore equals the live database, and names the tables that were written since', async () => {
    await site.must(backup.run);
    expect(await site.must(restoreCheck.run)).toContain('It also holds the same bytes as erp.');
    await sql('DROP TABLE bare; INSERT INTO tree VALUES (1, 1)');
    const output = await site.must(restoreCheck.run);
    expect(output).toMatch(/written since the backup: public.bare public.tree$/m);
    expect(output).not.toMatch(/warning/i);
  });

  test('a dump that always loses the same digits fails its test', async () => {
    const rounding = 'pg_dump() { command pg_dump --extra-float-digits=0 "$@"; }';
    await site.must(`${rounding}\n${backup.run}`);
    await expect(site.must(`${rounding}\n${restoreCheck.run}`)).rejects.toThrow(
      /does not hold the bytes of these tables: public."Lot"$/,
    );
  });

  test('an idle superuser session fails the prerequisites, unless the role may end it', async () => {
    const { processID } = await connect('site');
    await expect(site.must(prerequisites)).rejects.toThrow(
      `restore of erp: site #${processID} (Navicat). Close them`,
    );
    expect(await site.must(prerequisites, { BACKUP_DATABASE_URL: url('site') })).not.toContain('Sessions');
  });

  test('another role’s session is a warning, and fails them once it keeps a transaction open', async () => {
    const reader = await connect('reader');
    await connect('erp');
    expect(await site.must(prerequisites)).toMatch(/^WARNING: .* of erp: reader #\d+ \(Navicat\)\./m);
    await reader.query('BEGIN; TABLE "Lot"');
    await expect(site.must(prerequisites)).rejects.toThrow('reader #');
  });
});
