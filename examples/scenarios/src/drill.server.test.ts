/** A drill's scripts and a review's default queries, against PostgreSQL and pgBackRest. */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runProbe } from '@perennial/connectors/probe/run';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { drillSettings } from '@perennial/features/prevention/backup-policy/model';
import { checkOf, inputsOf, readStep, stepsOf } from '@perennial/features/prevention/drill/rules/checks';
import { planOf } from '@perennial/features/prevention/drill/rules/plan';
import {
  defaultAccounts,
  defaultQueries,
} from '@perennial/features/prevention/security-review/rules/postgres';
import { sized } from '@perennial/testkit/env';
import { scratchProcesses } from '@perennial/testkit/scratch-processes';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type BackupSite, canRunBackupSite, startBackupSite } from './backup-site.ts';

describe.skipIf(!canRunBackupSite())('a site with pgBackRest', { timeout: 120_000 }, () => {
  let site: BackupSite;
  let count = 0;
  beforeAll(async () => {
    site = await startBackupSite();
  }, 120_000);
  afterAll(() => site?.stop());

  const aDrill = (over = {}, compares = {}) => {
    count += 1;
    const no = `DR-${count}`;
    const drill = drillSettings.parse({ ...site.policy.drill, ...over });
    const plan = planOf({ drill, stanza: 'erp' }, { id: 'plant', timeZone: 'Asia/Shanghai' });
    const { ask } = journalTarget(localShell(), { ...site.target, secrets: [] });
    const run = async (id) => {
      const step = stepsOf(plan).find((one) => one.id === id);
      const inputs = inputsOf({ ...plan, compares }, step, no);
      return readStep(await runProbe(checkOf(plan, step).probe, { ask }, { inputs }));
    };
    const pass = async (...ids) => {
      for (const id of ids)
        expect({ id, ...(await run(id)) }).toMatchObject({ id, outcome: 'passed', detail: '' });
    };
    onTestFinished(() => run('clean-up'));
    const folder = join(plan.scratch, `perennial-${no}`);
    const pids = () => scratchProcesses(`${folder}/`).map((line) => Number.parseInt(line, 10));
    return { run, pass, folder, pids, isGone: () => !existsSync(folder) && pids().length === 0 };
  };
  const digest = () =>
    execFileSync(
      'sh',
      ['-c', 'find "$@" -type f -exec sha256sum {} + | sort', 'sh', site.repository, site.mirror],
      { encoding: 'utf8' },
    );

  test('the passphrase and process-max are read from conf.d, and no other option is', async () => {
    const config = join(site.folder, 'split', 'pgbackrest.conf');
    const included = join(site.folder, 'split', 'conf.d');
    mkdirSync(included, { recursive: true });
    writeFileSync(config, `[global]\nrepo1-path=${site.mirror}\nrepo1-cipher-type=aes-256-cbc`);
    writeFileSync(
      join(included, 'secret.conf'),
      '[global]\nrepo1-cipher-pass=demo\nprocess-max=2\nlink-all=y\n',
    );
    const drill = aDrill({ config });
    await drill.pass('prepare', 'restore');
    expect(readFileSync(join(drill.folder, 'pgbackrest.conf'), 'utf8')).toMatch(/process-max=2\n$/);
    expect(await aDrill({ config, configInclude: false }).run('prepare')).toMatchObject({
      outcome: 'inconclusive',
    });
  });

  test('the copy is complete only with the attachments, and while the live database can be read', async () => {
    const script = 'mkdir files && echo scan >files/a.pdf && tar cf files-1.tar files && chmod -R a+rX .';
    execFileSync('sh', ['-c', script], { cwd: site.target.folder });
    const without = aDrill({}, { folders: ['files'], databases: ['postgres', 'gone'] });
    await without.pass('prepare', 'restore', 'recover');
    expect(await without.run('compare')).toMatchObject({
      outcome: 'inconclusive',
      facts: { comparison: 'partial' },
      detail: expect.stringMatching(
        /Not compared.*database gone\nNot part of this backup \(1\): files\/a.pdf/,
      ),
    });
    const whole = aDrill({ attachments: 'files-*.tar' }, { folders: ['files'] });
    await whole.pass('prepare', 'restore', 'recover', 'attachments');
    expect(await whole.run('compare')).toMatchObject({
      outcome: 'passed',
      facts: { comparison: 'complete' },
      detail: 'Found in the copy: 2 tables and 1 files.',
    });
  });

  test('the copy is isolated, ends at the declared failure, and leaves the repository as it was', async () => {
    await site.sql(
      `CREATE SUBSCRIPTION feed CONNECTION 'host=${site.folder} port=1' PUBLICATION none WITH (connect = false)`,
    );
    await site.sql('ALTER SUBSCRIPTION feed ENABLE; CREATE SEQUENCE serial');
    await site.sql(`CREATE EXTENSION dblink; CREATE EXTENSION postgres_fdw; CREATE SERVER live FOREIGN DATA WRAPPER postgres_fdw;
      CREATE SCHEMA "库存"; CREATE TABLE "库存".bin AS SELECT 1 AS id; ALTER TABLE "库存".bin ENABLE ROW LEVEL SECURITY;
      CREATE FUNCTION empty_live() RETURNS text SECURITY DEFINER LANGUAGE plpgsql
        AS $$ BEGIN RETURN dblink_exec('host=${site.folder} user=postgres', 'DELETE FROM lot'); END $$`);
    const archived = await site.beat();
    await site.archive();
    const checks = Object.entries({
      isolated: `SELECT current_setting('archive_mode') = 'off' AND current_setting('listen_addresses') = ''
        AND EXISTS (SELECT FROM pg_subscription WHERE subenabled)
        AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type ~ 'logical|archiver|autovacuum');`,
      wrong: `SELECT count(*) = 1 FROM lot WHERE '$(exit 1) "批次"\nSTEP\n' <> ''`,
      unlinked: `SELECT NOT EXISTS (SELECT FROM pg_foreign_server) AND EXISTS (SELECT FROM "库存".bin)`,
      link: "SELECT empty_live() <> ''",
      file: "SELECT pg_read_file('PG_VERSION') <> ''",
      writes: "SELECT nextval('serial') > 0",
    }).map(([id, query]) => ({ id, name: id, query }));
    const drill = aDrill({ checks });
    await drill.pass('prepare');
    await site.beat();
    await site.archive();
    const before = digest();

    await drill.pass('prepare', 'restore', 'recover', 'recover', 'check/isolated', 'check/unlinked');
    expect(drill.pids()).not.toEqual([]);
    expect((await drill.run('heartbeat')).facts.heartbeat).toBe(String(archived));
    expect(await drill.run('check/wrong')).toMatchObject({
      outcome: 'failed',
      detail: 'The query did not return true.',
    });
    for (const [id, cause] of Object.entries({
      writes: 'permission denied',
      link: 'dblink_exec',
      file: 'permission denied',
    }))
      expect(await drill.run(`check/${id}`)).toMatchObject({
        outcome: 'failed',
        detail: expect.stringContaining(cause),
      });
    expect(await site.sql('SELECT count(*) FROM lot')).toBe('500');
    await drill.pass('clean-up');
    expect(drill.isGone()).toBe(true);
    expect(digest()).toBe(before);
    await site.sql('ALTER SUBSCRIPTION feed DISABLE');
  });

  test.for([
    ['backup', ['prepare'], 'restore'],
    ['archive', ['prepare', 'restore'], 'recover'],
  ])('a damaged %s fails', async ([what, before, step]) => {
    await site.damage(what);
    onTestFinished(() => site.archive());
    const drill = aDrill();
    await drill.pass(...before);
    expect((await drill.run(step)).outcome).toBe('failed');
  });

  test.for(['repo1-path', 'pg1-path'])('a user who can write to %s is refused', async (option) => {
    const config = join(site.folder, `${option}.conf`);
    writeFileSync(config, `[global]\n${option}=${site.policy.drill.scratch}\n`, { mode: 0o644 });
    expect(await aDrill({ config }).run('prepare')).toMatchObject({
      outcome: 'inconclusive',
      detail: expect.stringContaining('can write to'),
    });
    expect(readdirSync(site.policy.drill.scratch)).toEqual([]);
  });

  const steps = ['prepare', 'restore', 'recover', 'heartbeat'];
  test.for(sized([3], [1, 2, 3, 4]))(
    'a drill that is abandoned after %i steps removes itself, and cannot pass later',
    async (done) => {
      const drill = aDrill({ idleSeconds: 600 });
      await drill.pass(...steps.slice(0, done));
      // The watchdog may renew the lease once more after the last step, so it is backdated before every check.
      const isGoneOnceIdle = () => {
        execFileSync('touch', ['-c', '-d', '11 minutes ago', join(drill.folder, 'lease')]);
        return drill.isGone();
      };
      await expect.poll(isGoneOnceIdle, { timeout: 60_000, interval: 200 }).toBe(true);
      expect((await drill.run('check/lots')).outcome).toBe('inconclusive');
    },
  );

  test('the default queries of a review find what was planted, and say what they cannot see', async () => {
    await site.sql(`CREATE ROLE reader LOGIN; CREATE ROLE buyer; CREATE ROLE payer; CREATE ROLE admin LOGIN CREATEROLE;
      CREATE ROLE zhang LOGIN VALID UNTIL '2020-01-02' IN ROLE buyer, payer; CREATE ROLE app LOGIN;
      CREATE TABLE audit_log (id bigint PRIMARY KEY); INSERT INTO audit_log VALUES (1), (2), (5); GRANT ALL ON audit_log, lot TO app`);
    const queries = {
      accounts: defaultAccounts,
      ...defaultQueries({ conflicts: [{ role: 'buyer', with: 'payer' }] }),
    };
    const subjects = async () => {
      const found = {};
      for (const [id, query] of Object.entries(queries))
        found[id] = (await site.sql(`SET ROLE reader; BEGIN READ ONLY; ${query}`))
          .split('\n')
          .map((line) => line.split('|')[0] || null);
      return found;
    };
    expect(await subjects()).toMatchObject({ 'transit-encryption': ['ssl', null], 'audit-gaps': [null] });
    await site.sql('GRANT pg_read_all_stats, pg_read_all_data TO reader');
    expect(await subjects()).toEqual({
      accounts: ['admin', 'app', 'postgres', 'reader', 'zhang'],
      'transit-encryption': ['ssl'],
      'dormant-accounts': ['zhang', null],
      'shared-accounts': ['admin'],
      'privileged-accounts': ['admin'],
      'conflicting-duties': ['app', 'zhang'],
      'audit-logging': ['log_connections', 'log_statement'],
      'audit-gaps': ['audit_log'],
    });
  });
});
