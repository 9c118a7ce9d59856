/** The scripts of drills that restore a dump, against real servers. */

import { readdirSync } from 'node:fs';
import { encodeLogin } from '@perennial/domain/delivery/site-data/database-url';
import { databaseEngines } from '@perennial/domain/delivery/site-data/rules';
import { builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { drillSettings } from '@perennial/features/prevention/backup-policy/model';
import { type DrillStep, resultOf } from '@perennial/features/prevention/drill/rules';
import {
  checkOf,
  drillChecks,
  inputsOf,
  readStep,
  stepsOf,
} from '@perennial/features/prevention/drill/rules/checks';
import { planOf } from '@perennial/features/prevention/drill/rules/plan';
import { localizeFindings } from '@perennial/messages/findings';
import { scratchProcesses } from '@perennial/testkit/scratch-processes';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runSiteCheck } from '../gateway/check.ts';
import { runProbe } from '../probe/run.ts';
import { type ErpDatabase, erpPassword, startErpDatabase } from '../testing/erp-databases.ts';
import { mariadbMissing } from '../testing/mariadb.ts';
import { systemPostgres } from '../testing/postgres.ts';
import { createScriptSite, type ScriptSite } from '../testing/script-site.ts';

const day = { ms: 86_400_000, source: 'policy' } as const;
const check = (query: string) => [{ id: 'lots', name: 'Lots', query }];

describe.skipIf(mariadbMissing || !systemPostgres).each(databaseEngines)('a drill of %s', (engine) => {
  const isPostgres = engine === 'postgresql';
  const kind = isPostgres ? 'pg_dump' : 'mysqldump';
  let database: ErpDatabase;
  let site: ScriptSite;
  let live: string;
  let drills = 0;

  beforeAll(async () => {
    database = await startErpDatabase[engine]();
    site = await createScriptSite({ DATABASE_URL: database.url, MYSQL_PWD: erpPassword });
    const mysqldump = `mysqldump --no-tablespaces -RE -h127.0.0.1 -P${new URL(database.url).port} -uerp erp`;
    await site.must(`mkdir scratch files; touch files/{a,b}; tar czf files.tgz files; touch -d '3 days ago' erp-9.dump
      ${isPostgres ? 'pg_dump -Fc "$DATABASE_URL"' : mysqldump} >'erp-1 new.dump'
      ${isPostgres ? 'pg_dump --clean --create "$DATABASE_URL"' : `${mysqldump} -B`} >plain.sql; gzip -k plain.sql
      head -n -12 plain.sql >cut.sql; head -c 60 files.tgz >cut.tgz; cp files.tgz old.tgz; touch -d '2 days ago' old.tgz
      ${builtInSteps({ engine, folders: ['files'] }).backup.run}`);
    live = database.state();
  });
  afterAll(() => Promise.all([database.stop(), site.remove()]));

  const drill = async (
    restore: object,
    settings = {},
    compares = { folders: ['files'] },
    reader = database.url,
  ) => {
    const scratch = `${site.folder}/scratch`;
    const checks = check("SELECT count(*) = 1 FROM names WHERE name = '批次一'");
    const plan = planOf(
      { drill: drillSettings.parse({ restore, scratch, checks, ...settings }) },
      { id: 'plant', timeZone: 'Asia/Shanghai', engine },
    );
    plan.compares = compares ?? undefined;
    // As the form Connect directly saves it: a read-only connection, and no variables.
    const at = {
      tenant: 'north',
      site: {
        id: 'plant',
        readOnlyConnection: 'secret:READ',
        target: { kind: 'script', folder: site.folder },
      },
      signed: async () => ({ content: { checks: drillChecks(plan) } }),
    };
    const host = {
      resolveSecret: async () => encodeLogin(reader),
      siteAllow: [],
      siteFolders: [{ target: site.folder }],
    };
    // The watchdog of the previous drill may outlive it by a second, and would adopt a folder of the same name.
    const no = `DR-${++drills}`;
    const steps: DrillStep[] = [];
    for (const step of stepsOf(plan)) {
      if (step.id !== 'clean-up' && steps.some(({ outcome }) => outcome !== 'passed')) continue;
      const startedAt = Date.now();
      const result = await runSiteCheck(host, at, checkOf(plan, step), { inputs: inputsOf(plan, step, no) });
      steps.push({ ...step, ...readStep(result), startedAt, endedAt: Date.now() });
    }
    expect(readdirSync(scratch)).toEqual([]);
    expect(scratchProcesses(`${scratch}/perennial`)).toEqual([]);
    expect(database.state()).toBe(live);
    return {
      ...resultOf(stepsOf(plan), steps, { rpo: day, rto: day }),
      detail: steps.map(({ id, detail }) => (id === 'compare' ? '' : detail)).join(''),
      compared: steps.find(({ id }) => id === 'compare')?.detail,
    };
  };
  const failed = (text: RegExp) => ({ outcome: 'failed', detail: expect.stringMatching(text) });

  it('restores the newest dump with its attachments', async () => {
    const restore = { kind, files: `${site.folder}/erp-*.dump`, attachments: 'files*.tgz' };
    expect(
      await drill(restore, isPostgres ? { binaries: systemPostgres, database: 'erp' } : {}),
    ).toMatchObject({
      outcome: 'passed',
      comparison: 'complete',
      compared: 'Found in the copy: 2 tables and 2 files.',
      detail: '',
      files: 2,
      backup: `${site.folder}/erp-1 new.dump`,
    });
  });

  it('compares through a read-only account whose password is typed as it is, and explains a wrong one', async () => {
    database.sql(
      isPostgres
        ? "CREATE ROLE viewer LOGIN PASSWORD 'Rd@2027#x' IN ROLE reader, pg_read_all_data"
        : "CREATE USER viewer IDENTIFIED BY 'Rd@2027#x'; GRANT SELECT ON erp.* TO viewer",
    );
    const { protocol, host } = new URL(database.url);
    const url = (password: string) => `${protocol}//viewer:${password}@${host}/erp`;
    expect(
      await drill({ kind, files: 'plain.sql' }, { database: 'erp' }, {}, url('Rd@2027#x')),
    ).toMatchObject({
      outcome: 'passed',
      compared: 'Found in the copy: 2 tables and 0 files.',
    });
    const connect = async (password: string) => {
      const direct = {
        allow: [],
        database: async () => ({ url: encodeLogin(url(password)), trusted: true }),
      };
      return localizeFindings(
        await runProbe({ how: 'sql', query: 'SELECT 1', timeoutMs: 10_000 }, direct),
        'zh-CN',
      );
    };
    expect((await connect('Rd@2027#x')).outcome).toBe('ok');
    expect((await connect('Rd@2028#x')).evidence).toMatch(/^数据库拒绝登录：用户名或密码错误\D*$/);
  });

  it('restores compressed SQL, and misses the RPO if the attachments are old', async () => {
    expect(await drill({ kind, files: '*.sql.gz', attachments: ['old.tgz'] })).toMatchObject({
      detail: '',
      findings: ['rpoMissed'],
    });
  });

  it("restores a built-in backup with the earlier scripts, and reads the heartbeat in the site's time zone", async () => {
    const heartbeat = { query: "SELECT TIMESTAMP '2020-01-01 08:00:00'", every: '1m' };
    const runAs = process.getuid?.() === 0 ? 'nobody' : undefined;
    expect(await drill({ kind: 'built-in', engine }, { heartbeat, runAs }, null)).toMatchObject({
      comparison: undefined,
      detail: '',
      files: 2,
      findings: ['rpoMissed', 'unconfirmed'],
      recoveredTo: Date.UTC(2020, 0, 1),
    });
  });

  it('runs a restore script against the copy only, and fails a false check', async () => {
    const run = `echo 'CREATE TABLE own (n int)' | ${isPostgres ? 'psql "$DATABASE_URL"' : 'mysql'}
      touch "$RESTORE_FOLDER/a"; echo taken=2020-01-01T00:00:00Z`;
    expect(
      await drill({ kind: 'script', engine, run }, { checks: check('SELECT count(*) > 0 FROM own') }),
    ).toMatchObject({
      ...failed(/did not return true/),
      files: 1,
      recoveredTo: Date.UTC(2020, 0, 1),
    });
  });

  it('fails without a whole dump', async () => {
    expect(await drill({ kind, files: 'none-*' })).toMatchObject(failed(/No backup matches/));
    expect(await drill({ kind, files: 'cut.sql' })).toMatchObject(failed(/incomplete/));
  });

  it.runIf(isPostgres)('fails for damaged attachments, and for a script that restores nothing', async () => {
    expect(await drill({ kind, files: 'plain.sql', attachments: 'cut.tgz' })).toMatchObject(failed(/tar:/));
    expect(await drill({ kind: 'script', run: 'true' })).toMatchObject(failed(/no tables/));
  });

  it('says what it could not compare', async () => {
    expect(
      await drill(
        { kind, files: 'plain.sql' },
        {},
        { folders: ['files', 'nowhere'], databases: ['erp', 'hidden'] },
      ),
    ).toMatchObject({
      outcome: 'inconclusive',
      comparison: 'partial',
      compared: expect.stringMatching(/Not compared.*database hidden,nowhere\nNot part of this backup \(2\)/),
    });
  });

  it('fails for an older database, table or file that the backup lacks, but not for a newer one', async () => {
    const list = {
      folders: ['files'],
      files: ['app.conf'],
      databases: ['erp', 'erp2'],
      volatileFiles: ['files/b'],
    };
    database.sql(
      isPostgres
        ? 'CREATE DATABASE erp2 OWNER erp;\n\\c erp2\nSET ROLE erp; CREATE TABLE book (n int)'
        : 'CREATE DATABASE erp2; GRANT ALL ON erp2.* TO erp; CREATE TABLE erp2.book (n int)',
    );
    await site.must('mkdir disk; touch disk/c app.conf; ln -s ../disk files/linked');
    const dump = isPostgres
      ? 'pg_dump -Fc -T log "$DATABASE_URL"'
      : `mysqldump --no-tablespaces -R --ignore-table=erp.log -h127.0.0.1 -P${new URL(database.url).port} -uerp erp`;
    // MySQL dates its tables in whole seconds.
    await site.must(
      `${dump} >part.dump; tar cf empty.tar -T /dev/null
      ${builtInSteps({ engine, folders: ['files'] }).backup.run}
      sleep 1; touch files/new; echo edited >app.conf`,
      { PERENNIAL_DATABASES: 'erp\nerp2', PERENNIAL_FILES: 'app.conf' },
    );
    database.sql(`${isPostgres ? 'SET ROLE erp;' : ''} CREATE TABLE added (n int)`);
    live = database.state();
    expect(await drill({ kind, files: 'part.dump', attachments: 'empty.tar' }, {}, list)).toMatchObject({
      outcome: 'failed',
      comparison: 'differs',
      compared: expect.stringContaining(
        'Missing from the backup (4): erp.log,erp2.book,files/a,files/linked/c',
      ),
    });
    expect(await drill({ kind: 'built-in', engine }, {}, list)).toMatchObject({
      outcome: 'passed',
      compared:
        'Found in the copy: 3 tables and 2 files.\nNewer than the backup (3): erp.added,files/new,app.conf',
    });
  });
});
