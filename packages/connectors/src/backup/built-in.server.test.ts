import { spawnSync } from 'node:child_process';
import { databaseEngines } from '@perennial/domain/delivery/site-data/rules';
import { builtInPrerequisites, builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { step } from '@perennial/domain/delivery/upgrade/plan/schema';
import { sized } from '@perennial/testkit/env';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type ErpDatabase, startErpDatabase } from '../testing/erp-databases.ts';
import { mariadbMissing } from '../testing/mariadb.ts';
import { systemPostgres } from '../testing/postgres.ts';
import { createScriptSite, type ScriptSite } from '../testing/script-site.ts';

const home = 'perennial-backups/plant/U-1';
const later = { PERENNIAL_ATTEMPT: '2' };
const failure = (text: RegExp) => ({
  code: expect.toSatisfy((code) => code !== 0),
  output: expect.stringMatching(text),
});
const canMount =
  spawnSync('unshare', ['-rm', 'true'], process.getuid?.() === 0 ? { uid: 65_534 } : {}).status === 0;

describe.skipIf(mariadbMissing || !systemPostgres).each(databaseEngines)(
  'built-in backups of %s',
  (engine) => {
    const data = { engine, folders: ['files', `it's $(附件)`] };
    const { backup, restoreCheck, snapshot } = builtInSteps(data);
    const undo = snapshot.undo ?? '';
    const prerequisites = builtInPrerequisites(data);
    const isPostgres = engine === 'postgresql';
    const dump = isPostgres ? 'database.dump' : 'database.sql';
    let database: ErpDatabase;
    let site: ScriptSite;

    beforeAll(async () => {
      database = await startErpDatabase[engine]();
    });
    afterAll(() => database.stop());
    beforeEach(async () => {
      site = await createScriptSite({ DATABASE_URL: database.url });
      await site.must(
        `mkdir -p bin files/{empty,locked} volume; ln -s volume "$NAME"; echo a >files/.hidden; echo b >files/locked/-b
      head -c 300000 /dev/urandom >volume/$'scan\\n1'; ln -s nowhere files/link; chmod 555 files/locked; chmod 2750 files`,
        { NAME: data.folders[1] ?? '' },
      );
    });
    afterEach(() => site.remove());

    const state = async (): Promise<string> =>
      database.state() +
      (await site.must(
        `find files volume it* -printf '%p %y %m %U %l\\n' -type f -printf '%p %T@\\n' -exec md5sum {} + | sort`,
      ));
    const migrate = async (): Promise<void> => {
      database.sql(
        `${isPostgres ? 'SET ROLE erp;' : ''} CREATE TABLE IF NOT EXISTS added (n int); INSERT INTO lot (name) VALUES ('new')`,
      );
      await site.must(
        'echo x >>files/.hidden; mkdir -p files/new; touch files/new/x volume/y; chmod 755 files',
      );
    };
    /** Runs `before` ahead of each call of the tools. */
    const intercept = (tools: string, before: string): Promise<string> =>
      site.must(
        `for tool in ${tools}; do
      printf '#!/bin/bash\\n%s\\nexec %s "$@"\\n' "$BEFORE" "$(command -v $tool)" >bin/$tool; chmod +x bin/$tool; done`,
        { BEFORE: before },
      );

    it('restores exactly the snapshot, with no password in any argument', async () => {
      for (const one of [backup, restoreCheck, snapshot]) expect(step.parse(one)).toEqual(one);
      await intercept('psql pg_dump pg_restore mariadb mariadb-dump sed', 'echo "$*" >>~/arguments');
      const before = await state();
      await site.must(prerequisites);
      await site.must('test ! -e perennial-backups');
      expect(await site.must(backup.run)).toBe(`backup=${site.folder}/${home}/backup-1`);
      await site.must(restoreCheck.run);
      await site.must(snapshot.run);
      expect(await state()).toBe(before);
      await migrate();
      database.sql(`DROP VIEW names; ALTER DATABASE erp ${isPostgres ? 'RESET ALL' : 'CHARACTER SET ascii'}`);
      await site.must(backup.run, later);
      expect(await site.must(backup.run, later)).toMatch(/backup-2\.2$/);
      await site.must(undo, later);
      expect(await state()).toBe(before);
      expect(await site.must('cat arguments')).not.toContain('s3cret');
      expect(
        await site.must(
          `find perennial-backups -perm /077; cd ${home}/backup-1; sha256sum -c --quiet SHA256SUMS`,
        ),
      ).toBe('');
    });

    it('saves what links lead to, and puts back only what is missing there', async () => {
      await site.must(`mkdir -p disk2/2019; echo scan >disk2/2019/a.pdf; echo old >disk2/b.pdf
        ln -s ../disk2 files/old; ln -s .. files/up; ln -s locked files/inside`);
      await site.must(prerequisites);
      await site.must(snapshot.run);
      await site.must('rm -r files/old/2019; echo new >disk2/b.pdf');
      await site.must(undo, later);
      expect(await site.must('cat files/old/2019/a.pdf files/old/b.pdf')).toBe('scan\nnew');
      const saved = await site.must(`tar -tPf ${home}/snapshot-1/linked.tar | sed "s|$PWD/||" | sort`);
      expect(saved.split('\n')).toEqual(['disk2/', 'disk2/2019/', 'disk2/2019/a.pdf', 'disk2/b.pdf']);
    });

    it('changes nothing if the copy is damaged, missing or of another database', async () => {
      await site.must(backup.run);
      await site.must(snapshot.run);
      await migrate();
      const before = await state();
      expect(await site.run(undo, { DATABASE_URL: `${database.url}2` })).toEqual(failure(/another database/));
      for (const damage of [
        'rm files-1.tar',
        `truncate -s -9 ${dump}`,
        `sed -i '2,$d' SHA256SUMS`,
        'rm -f ../*.latest',
      ]) {
        await site.must(`for copy in ${home}/*-1; do (cd $copy; ${damage}); done`);
        for (const script of [restoreCheck.run, undo])
          expect(await site.run(script, later)).toEqual(failure(/Nothing was restored/));
      }
      expect(await state()).toBe(before);
    });

    it('fails the test restore of a bad dump that has the right checksum', async () => {
      await site.must(backup.run);
      const before = await state();
      await site.must(`cd ${home}/backup-1; ${isPostgres ? 'truncate -s -90' : 'echo "INSERT INTO" >>'} ${dump}
      sums=$(sha256sum $(cut -c67- SHA256SUMS)); echo "$sums" >SHA256SUMS`);
      expect(await site.run(restoreCheck.run)).toEqual(failure(/error/i));
      expect(await state()).toBe(before);
    });

    it('never restores an older snapshot in place of one that was killed', async () => {
      await site.must(snapshot.run);
      await migrate();
      const before = await state();
      await intercept('tar', 'kill -KILL 0');
      expect((await site.run(snapshot.run, later)).code).toBeNull();
      expect(await site.must(undo, { PERENNIAL_ATTEMPT: '3' })).toContain('nothing to restore');
      expect(await state()).toBe(before);
    });

    it('completes a restore that was killed at one command after another', async () => {
      await site.must(snapshot.run);
      const before = await state();
      await migrate();
      await intercept(
        'psql mariadb mv rmdir',
        'echo >>~/calls; [ $(wc -l <~/calls) != "$KILL_AT" ] || kill -KILL 0',
      );
      const stride = sized(4, 1);
      let kills = 0;
      for (; ; kills += 1) {
        const { code, output } = await site.run(`: >calls\n${undo}`, {
          ...later,
          KILL_AT: String(1 + kills * stride),
        });
        if (code === 0) break;
        expect(code, output).toBeNull();
      }
      expect(kills * stride).toBeGreaterThan(10);
      expect(await state()).toBe(before);
    }, 180_000);

    it.skipIf(!canMount)('fails on a full disk, and leaves nothing behind', async () => {
      const onSmallDisk = (folder: string, size: string, script: string) =>
        site.run(
          `mkdir -p ${folder}; unshare -rm bash -c 'mount -t tmpfs -o size=${size} none ${folder}
        bash -c "$SCRIPT"; code=$?; echo "left: $(find ${folder} -type f -size +0 | wc -l)"; exit $code'`,
          { SCRIPT: script },
        );
      expect(await onSmallDisk('perennial-backups', '200k', prerequisites)).toEqual(failure(/0 MB free/));
      for (const size of ['4k', '12k', '200k'])
        expect(await onSmallDisk('perennial-backups', size, backup.run)).toEqual(failure(/left: 0/));
      await site.must('unshare -r bash -c "$SCRIPT"', { SCRIPT: snapshot.run });
      await migrate();
      const before = await state();
      expect(await onSmallDisk('volume', '100k', undo)).toEqual(failure(/Wrote only|No space/));
      expect(await state()).toBe(before);
    });

    it('makes a consistent backup while users write rows and files', async () => {
      const insert = `"INSERT INTO lot (name) VALUES ('busy')"`;
      const { port, password } = new URL(database.url);
      const writers = site.must(
        `until [ -e stop ]; do echo x >>volume/growing; done &
      until [ -e stop ]; do touch files/t{1..50}; rm files/t*
        ${isPostgres ? 'psql -q "$DATABASE_URL" -c' : `mysql -h127.0.0.1 -P${port} -uerp erp -e`} ${insert}; done; wait`,
        { MYSQL_PWD: decodeURIComponent(password) },
      );
      await expect.poll(() => database.sql("SELECT count(*) FROM lot WHERE name = 'busy'")).not.toBe('0');
      const made = await site.run(backup.run);
      await site.must('touch stop');
      await writers;
      expect(made.code, made.output).toBe(0);
      await site.must(`cp ${home}/backup.latest ${home}/snapshot.latest\n${undo}`);
      expect(database.sql('SELECT count(*) FROM lot')).toBe(database.sql('SELECT count(*) FROM log'));
    });

    const obstacles: [string, string, RegExp][] = isPostgres
      ? [
          ['ALTER ROLE erp NOCREATEDB', 'ALTER ROLE erp CREATEDB', /ALTER ROLE erp CREATEDB/],
          ['CREATE TABLE theirs ()', 'DROP TABLE theirs', /site owns table public.theirs/],
          ['CREATE EXTENSION dblink', 'DROP EXTENSION dblink', /extension dblink/],
          ['ALTER DATABASE erp SET app.plant = 1', 'ALTER DATABASE erp RESET app.plant', /setting app.plant/],
        ]
      : [
          ['REVOKE TRIGGER ON erp.* FROM erp', 'GRANT ALL ON erp.* TO erp', /lacks TRIGGER/],
          ['CREATE VIEW theirs AS SELECT 1', 'DROP VIEW theirs', /definer is site@%/],
        ];
    it.each(obstacles)('names the obstacle after %s', async (cause, cure, text) => {
      database.sql(cause);
      const checked = await site.run(prerequisites);
      const tried = await site.run(`(${backup.run})\n${restoreCheck.run}`);
      database.sql(cure);
      expect(checked).toEqual(failure(text));
      expect(tried.code).not.toBe(0);
    });

    it.runIf(isPostgres)("takes a superuser's extension from the template", async () => {
      database.sql(`CREATE EXTENSION pg_stat_statements; CREATE DATABASE base OWNER erp TEMPLATE template0 ENCODING 'EUC_CN' LOCALE 'C';
      \\c base
      CREATE EXTENSION pg_stat_statements`);
      const before = await state();
      for (const script of [prerequisites, snapshot.run, undo])
        await site.must(script, { BACKUP_TEMPLATE: 'base' });
      expect(await state()).toBe(before);
      database.sql('DROP EXTENSION pg_stat_statements');
    });
  },
);

it('backs up a site that has only files, and refuses unsafe folders', async ({ onTestFinished }) => {
  const site = await createScriptSite({});
  onTestFinished(site.remove);
  const { snapshot } = builtInSteps({ folders: ['files'] });
  await site.must(`mkdir -p files/sub; echo kept >files/a\n${snapshot.run}`);
  expect(await site.must(`rm -r files\n${snapshot.undo}\ncat files/a`)).toMatch(/kept$/);
  const refused: [string[], RegExp][] = [
    [[], /nothing to back up/],
    [['typo'], /does not exist/],
    [['files', 'files/sub'], /overlap/],
    [[site.folder], /contains the site's folder/],
    [['perennial-backups'], /contains the backups/],
  ];
  for (const [folders, text] of refused)
    for (const script of [builtInPrerequisites({ folders }), builtInSteps({ folders }).backup.run])
      expect(await site.run(script)).toEqual(failure(text));
});
