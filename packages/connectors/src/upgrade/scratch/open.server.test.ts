/** Scratch copies of a site that is reached over SSH. */
import { existsSync } from 'node:fs';
import { databaseEngines } from '@perennial/domain/delivery/site-data/rules';
import { builtInPrerequisites, builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { step as stepSchema } from '@perennial/domain/delivery/upgrade/plan/schema';
import { scratchSteps } from '@perennial/domain/delivery/upgrade/rehearsal/steps';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runProbe } from '../../probe/run.ts';
import { erpPassword, startErpDatabase } from '../../testing/erp-databases.ts';
import { mariadbMissing } from '../../testing/mariadb.ts';
import { systemPostgres } from '../../testing/postgres.ts';
import { createScriptSite } from '../../testing/script-site.ts';
import { sshdMissing, startSshd } from '../../testing/sshd.ts';
import { journalTarget } from '../journal/open.ts';
import { localShell } from '../shell/local.ts';
import { sshShell } from '../shell/ssh.ts';
import { withShellOf } from '../strict.ts';
import { openScratchCopy } from './open.ts';

const { signal } = new AbortController();
const env = { PERENNIAL_SITE: 'plant@scratch', PERENNIAL_UPGRADE: 'U-1', PERENNIAL_ATTEMPT: '1' };
const planHash = 'a'.repeat(64);

/** A daemon that leaves its folder, and redirects /away to another name of itself. */
const application = `cd /; ${process.execPath} -e 'http.createServer((request, response) => response
  .writeHead(request.url === "/away" ? 302 : 200, { location: "http://localhost:" + process.argv[1] }).end("copy"))
  .listen(process.argv[1], "127.0.0.1")' "$PORT" &>/dev/null &
until (: </dev/tcp/127.0.0.1/$PORT) 2>/dev/null; do sleep 0.1; kill -0 $!; done`;

const aSite = async (shell, variables, scratch, covered = {}) => {
  const site = await createScriptSite(variables);
  await site.must(
    'mkdir app volume; echo scan >volume/a; ln -s "$PWD/volume" files; echo "files=$PWD/volume" >app/conf; touch app/erp.pid',
  );
  const live = journalTarget(shell, { folder: site.folder, env: variables, secrets: [] });
  let copy = {};
  const open = async () => {
    if (!copy.url) copy = await openScratchCopy(live, { upgrade: 'U-1', recipe: { scratch } }, signal);
    return { ...copy, target: withShellOf({ version: 2 }, copy.target) };
  };
  let orders = 0;
  const execute = async (step, direction = 'run') => {
    orders += 1;
    return (await open()).target.execute(
      { key: `${orders}`, step, direction, planHash, givenAt: orders, env: { ...env, ...covered } },
      { signal },
    );
  };
  const pass = async (step, direction = 'run') => {
    const { result, output } = await execute(stepSchema.parse(step), direction);
    expect(result, output).toBe('done');
    return output.trim();
  };
  onTestFinished(async () => {
    await pass(scratch[0], 'undo');
    await live.close();
    await site.remove();
  });
  return { ...site, open, execute, pass, inCopy: (run) => pass({ id: 'own', run, timeoutMs: 60_000 }) };
};

describe.skipIf(sshdMissing || mariadbMissing || !systemPostgres)(
  'a scratch copy',
  { timeout: 180_000 },
  () => {
    test.for(databaseEngines)('of %s has its own folder, ports and credentials', async (engine) => {
      const [sshd, database] = await Promise.all([startSshd(), startErpDatabase[engine]()]);
      onTestFinished(() => Promise.all([sshd.stop(), database.stop()]));
      const { port, user, privateKey: key, hostKeys } = sshd;
      const shell = sshShell({
        host: '127.0.0.1',
        port,
        user,
        key,
        hostKey: hostKeys.ed25519,
        allow: ['127.0.0.1'],
      });
      const data = { engine, folders: ['files'] };
      const steps = scratchSteps(
        data,
        { copy: ['app', 'etc', 'files'], keep: ['KEPT'], setup: 'env >seen' },
        application,
      );
      const covered = { PERENNIAL_DATABASES: 'erp\nerp2', PERENNIAL_LINKS: 'files/2025' };
      const site = await aSite(
        shell,
        { DATABASE_URL: database.url, SMTP: 's3cret', KEPT: 'yes' },
        steps,
        covered,
      );
      covered.PERENNIAL_FILES = `${site.folder}/live.conf`;
      database.sql(
        engine === 'mysql'
          ? 'CREATE DATABASE erp2; GRANT ALL ON erp2.* TO erp; CREATE TABLE erp2.book AS SELECT 7 AS n'
          : 'CREATE DATABASE erp2 OWNER erp;\n\\c erp2\nSET ROLE erp; CREATE TABLE book AS SELECT 7 AS n',
      );
      const livePort = new URL(database.url).port;
      await site.must(`mkdir disk2 etc; echo linked >disk2/b; ln -s ../disk2 volume/2025; echo old >live.conf
        printf '[client]\\nuser=other\\nport = ${livePort}\\n' >etc/my.cnf; echo 'url: jdbc:x://localhost:${livePort}/erp2' >etc/app.yml
        printf 'database=erp\\nport=3306\\n# port=${livePort}\\n' >etc/defaults; cp etc/app.yml etc/app.log`);
      const before = database.state();
      await expect(site.inCopy('touch x')).rejects.toThrow('does not exist');
      for (const step of steps.slice(0, -1)) await site.pass(step);
      const refused = await site.execute(steps[4]);
      expect(refused).toMatchObject({
        result: 'failed',
        output: expect.stringContaining("live database's address"),
      });
      expect(refused.output.match(/etc\/\S+/g).sort()).toEqual(['etc/app.yml', 'etc/my.cnf']);
      await site.must('rm etc/app.yml etc/my.cnf');
      for (const step of [steps[2], steps[4]]) await site.pass(step);
      expect(
        await site.inCopy(`echo 'SELECT n FROM book' | ${engine === 'mysql' ? 'mysql -N' : 'psql -At'} erp2`),
      ).toBe('7');

      const folder = await site.inCopy('pwd');
      expect(await site.inCopy('ls app; cat app/conf files/a; echo $KEPT')).toBe(
        `conf\nfiles=${folder}/files\nscan\nyes`,
      );
      expect(await site.inCopy('env; cat seen')).not.toContain('s3cret');
      await expect(site.inCopy(`rm ${site.folder}/files/a`)).rejects.toThrow('names the live folder');

      const { url, database: address } = await site.open();
      const probed = {
        url,
        allow: [new URL(url).host],
        isScratch: true,
        database: async () => ({ url: address, trusted: true }),
      };
      const probe = (what) =>
        runProbe({ ...what, expectStatus: 200, timeoutMs: 20_000 }, probed, { anyRole: true });
      const lots = async () => (await probe({ how: 'sql', query: 'SELECT count(*) FROM names' })).rows;
      const { snapshot } = builtInSteps(data);
      await site.inCopy(builtInPrerequisites(data));
      await site.pass(snapshot);
      await site.inCopy(`rm files/a; echo 'DELETE FROM lot' | ${engine === 'mysql' ? 'mysql erp' : 'psql'}`);
      expect([await lots(), database.state(), await site.must('cat files/a')]).toEqual([
        [['0']],
        before,
        'scan',
      ]);
      await site.inCopy('echo changed >files/2025/b');
      await site.must('echo new | tee -a disk2/b >live.conf');
      await site.pass(snapshot, 'undo');
      expect(await site.inCopy('cat files/2025/b')).toBe('linked');
      expect(await site.must('cat disk2/b live.conf')).toBe('linked\nnew\nnew');
      expect(await lots()).toEqual([['3']]);
      expect(await probe({ how: 'http', url: 'site:/', expectText: 'copy' })).toMatchObject({
        outcome: 'ok',
        evidence: expect.stringContaining('200'),
      });
      expect((await probe({ how: 'http', url: 'site:/away' })).evidence).toContain('leaves the scratch copy');

      await site.pass(steps[0], 'undo');
      expect(existsSync(folder)).toBe(false);
      expect((await probe({ how: 'http', url: 'site:/' })).outcome).not.toBe('ok');
    });

    test.for([
      ['echo "db_password = $OLD" >app/conf', "live database's password"],
      ['ln -s "$LIVE/volume" app/shared', 'link ./app/shared leads out'],
      ['rm -r files; ln -s "$LIVE/volume" files', 'data folder files leads out'],
    ])('is not started after the set-up %s', async ([setup, reason]) => {
      const steps = scratchSteps(
        { folders: ['files'] },
        { copy: ['app'], keep: ['OLD', 'LIVE'], setup },
        'echo started',
      );
      const variables = { PGPASSWORD: erpPassword, OLD: erpPassword, LIVE: '' };
      const site = await aSite(localShell(), variables, steps);
      variables.LIVE = site.folder;
      for (const step of steps.slice(0, -1)) await site.pass(step);
      const { result, output } = await site.execute(steps[3]);
      expect([result, output]).toEqual(['failed', expect.stringContaining(reason)]);
      expect(output).not.toContain('started');
    });
  },
);
