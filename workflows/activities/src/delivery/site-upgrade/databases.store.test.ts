/** Safety copies and database identity on real servers: the site's reducer drives its activities, and plain SQL judges. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startErpDatabase } from '@perennial/connectors/testing/erp-databases';
import { mariadbMissing } from '@perennial/connectors/testing/mariadb';
import { systemPostgres } from '@perennial/connectors/testing/postgres';
import { sshdMissing, startSshd } from '@perennial/connectors/testing/sshd';
import { nextAction } from '@perennial/definitions/delivery/site-upgrade/actions';
import { play } from '@perennial/definitions/delivery/site-upgrade/testing/play';
import { customerRow, personRow, siteRow } from '@perennial/domain/customers/register/schema';
import { databaseEngines } from '@perennial/domain/delivery/site-data/rules';
import { upgradeReport } from '@perennial/domain/delivery/upgrade/report/report';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { holdSteps } from '@perennial/domain/delivery/upgrade/writer-hold/steps';
import { holdText } from '@perennial/domain/delivery/upgrade/writer-hold/text';
import { systemActor } from '@perennial/domain/scope/rules';
import { testSite } from '@perennial/features/delivery/site-test/worker/test-site';
import { openStore } from '@perennial/features/open-store';
import { builtInRecipe } from '@perennial/features/prevention/product/rules/upgrade';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { asActivity } from '../migration/testing/as-activity.ts';
import { siteSteps } from './create.ts';
import { siteRecords } from './record.ts';

const world = {};
beforeAll(async () => {
  world.store = openStore({ uri: freshDatabase() });
  await world.store.ensureIndexes();
});
afterAll(() => world.store.close());

const PATH = `${systemPostgres}:/usr/bin:/bin`;
const step = (id, run, undo) => ({ id, run, ...(undo && { undo }), timeoutMs: 60_000 });
const planOf = (data, recipe = {}, more = {}) =>
  aPlan({
    version: 2,
    data,
    checks: [{ id: 'up', probe: { kind: 'command', run: 'echo up' }, expect: { equals: 'up' } }],
    invariants: [],
    recipe: {
      ...builtInRecipe(data, {}),
      stop: step('stop', ':', ':'),
      apply: [step('install', ':', ':')],
      migrate: [step('migrate', 'false')],
      ...recipe,
    },
    ...more,
  });

/** The site `plant` in a vendor of its own. */
const openSite = async (plan, { row = {}, target = {}, others = [], secrets = {} } = {}) => {
  const { store } = world;
  const tenant = freshName('vendor');
  const scope = { tenant, actor: systemActor, requestId: 'test' };
  const folder = mkdtempSync(join(tmpdir(), 'perennial-site-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'upload'));
  const plant = {
    id: 'plant',
    target: { kind: 'script', folder, facts: 'echo version=1.0.0', ...target, env: { PATH, ...target.env } },
    ...row,
  };
  const installed = [{ product: 'erp', version: '1.0.0' }];
  await store.registers.put(
    scope,
    'customers',
    ['acme', 'bohai'].map((id) => customerRow.parse({ id, name: id })),
    'test',
  );
  await store.registers.put(
    scope,
    'sites',
    [plant, ...others].map((one) => siteRow.parse({ name: one.id, customer: 'acme', installed, ...one })),
    'test',
  );
  const opening = anUpgrade({ tenant, no: 'U-1', plan, customer: 'acme' });
  await store.upgrades.open(scope, opening);
  const planHash = opening.plan.hash;
  const place = { site: 'plant', customer: 'acme', wave: row.staging ? 0 : 1, from: '1.0.0', to: '1.1.0' };
  await store.siteUpgrades.plan(tenant, 'U-1', { planHash, sites: [place], reason: 'planned' });
  const connectors = {
    siteAllow: [{ target: '127.0.0.1' }],
    siteFolders: [{ target: folder }],
    resolveSecret: async (name) => secrets[name] ?? Promise.reject(new Error(`${name} is not set`)),
  };
  const deps = { store, connectors, now: Date.now };
  const of = { tenant, upgrade: 'U-1', site: 'plant', planHash };
  const call = (activity, input) =>
    asActivity(() =>
      siteSteps(deps)[activity]({
        ...of,
        attempt: 1,
        key: '1',
        givenAt: Date.now(),
        timeoutMs: 120_000,
        from: '1.0.0',
        ...input,
      }),
    );
  const activities = {
    preflight: 'preflight',
    measure: 'measureInvariants',
    compare: 'compareData',
    copy: 'saveCopy',
    hold: 'holdWriters',
    verify: 'verifySite',
  };
  const upgrade = async (before = () => undefined) => {
    const driver = play({ plan, site: { ...of, ...place } });
    driver.start(undefined, () => driver.state().current !== undefined);
    while (driver.state().current) {
      const { name, does, step: { id } = {} } = nextAction(driver.state());
      const { attempt, rollback } = driver.record();
      before(name);
      const input = {
        attempt,
        step: id,
        direction: does,
        phase: rollback ? (name.endsWith('restored') ? 'restored' : 'again') : 'baseline',
        change: rollback ? 'restore' : 'upgrade',
        version: '1.0.0',
        baseline: {},
        before: {},
      };
      driver.dispatch({
        type: 'answered',
        key: driver.state().current.key,
        answer: await call(activities[does] ?? 'runStep', input),
      });
    }
    const { key } = driver.state().release ?? {};
    if (key)
      driver.dispatch({
        type: 'released',
        result: { type: 'answered', key, answer: await call('releaseWriters') },
      });
    return driver.state();
  };
  const sh = (script) =>
    execFileSync('bash', ['--norc', '-ec', script], { cwd: folder, env: { PATH }, encoding: 'utf8' }).trim();
  const tested = async (id) => (await testSite(deps, of)).find((item) => item.id === id);
  return { scope, folder, run: opening.record, call, upgrade, sh, tested };
};

describe.skipIf(mariadbMissing || !systemPostgres).each(databaseEngines)(
  'on %s',
  { timeout: 180_000 },
  (engine) => {
    const isPostgres = engine === 'postgresql';
    const plan = planOf({ engine, folders: ['upload'] });
    const row = { connection: 'env:OWNER', readOnlyConnection: 'env:READER' };
    const secrets = {};
    let database = {};
    beforeAll(async () => {
      database = await startErpDatabase[engine]();
      database.sql(
        isPostgres
          ? `ALTER ROLE reader LOGIN PASSWORD 'reads'; GRANT pg_read_all_data TO reader; CREATE DATABASE staging OWNER erp;
          CREATE ROLE mes LOGIN PASSWORD 'writes' IN ROLE pg_write_all_data; GRANT CONNECT ON DATABASE erp TO mes`
          : `ALTER USER reader IDENTIFIED BY 'reads'; GRANT SELECT ON *.* TO reader; CREATE DATABASE staging;
          CREATE USER mes IDENTIFIED BY 'writes'; GRANT INSERT ON erp.* TO mes`,
      );
      secrets['env:OWNER'] = database.url;
      secrets['env:READER'] = database.url.replace(/erp:.*@127.0.0.1/, 'reader:reads@localhost');
      secrets['env:STAGING'] = secrets['env:READER'].replace(/erp$/, 'staging');
    }, 120_000);
    afterAll(() => database.stop());

    test('a survey that fails before a rollback limits it to the named databases', async () => {
      const own = { ...secrets };
      const covering = planOf({ ...plan.data, cover: { databases: ['{db}_*'] } });
      const site = await openSite(covering, { row, secrets: own });
      await site.call('preflight');
      own['env:OWNER'] = database.url.replace(/erp:.*@/, 'erp:expired@');
      const { loss } = await site.call('countLoss', { since: 0, restores: true });
      expect(loss.unknown.join()).toContain('Only these databases are rolled back: erp. The survey failed');
    });

    test('a second account stops the pre-flight until it is excluded, and then what it writes during a failing upgrade is in the named copy', async () => {
      const exclude = { databases: ['*'], accounts: ['*'], jobs: ['*'] };
      expect((await (await openSite(plan, { row, secrets })).call('preflight')).results).toContainEqual(
        expect.objectContaining({ id: 'site.survey', verdict: 'failed', isBinding: true }),
      );
      const site = await openSite(plan, { row: { ...row, exclude }, secrets });
      const { port } = new URL(database.url);
      const client = (user, password, name) =>
        isPostgres
          ? `psql -XAtq postgres://${user}:${password}@127.0.0.1:${port}/${name}`
          : `mariadb --no-defaults -N -h127.0.0.1 -P${port} -u${user} -p${password} ${name}`;
      const original = database.state();
      const { record } = await site.upgrade((name) => {
        if (name !== 'run migrate') return;
        site.sh(
          `echo "INSERT INTO lot (name) VALUES ('receipt')" | ${client('mes', 'writes', 'erp')}; echo scan >upload/new`,
        );
        // Half a migration. In MariaDB it breaks a view, and the procedure belongs to another account.
        database.sql(
          `ALTER TABLE lot RENAME COLUMN name TO title; ${isPostgres ? '' : 'CREATE PROCEDURE theirs() SELECT 1'}`,
        );
      });
      expect(record).toMatchObject({ blockers: [], outcome: 'rolled-back', rollback: { verdict: 'passed' } });
      expect(database.state()).toBe(original);
      const [{ location, caveats }] = upgradeReport(site.run, [record], [], []).safetyCopies;
      expect(caveats.join()).toMatch(/Rows in lot: 1 added.*Files: 1 added/);
      expect(caveats.join()).toMatch(isPostgres ? /^The copy holds/ : /view names is broken.*routines/);
      const staging = client('site', 'site-password', 'staging');
      site.sh(
        `cd ${location}; sha256sum -c SHA256SUMS; ${isPostgres ? 'pg_restore -f - database.dump' : 'cat database.sql'} | ${staging}`,
      );
      expect(
        site.sh(`echo 'SELECT title FROM lot WHERE id = 4' | ${staging}; tar -xOf ${location}/files-0.tar`),
      ).toBe('receipt\nscan');
      expect(site.sh(`cd ${location}/..; cat {backup,snapshot}.latest; echo */started`)).toBe(
        'backup-1\nsnapshot-1\nbackup-1/started snapshot-1/started',
      );
    });

    test.each([
      ['mistyped', { cover: { databases: ['erp_02'] } }, 'failed'],
      ['not readable', { cover: { databases: ['erp_*'] }, connection: 'env:UNSET' }, 'inconclusive'],
    ])('the pre-flight stops if a covered database is %s', async (_, own, verdict) => {
      const site = await openSite(plan, {
        row: { ...row, ...own },
        secrets,
        target: { env: { DATABASE_URL: database.url } },
      });
      expect((await site.call('preflight')).results).toContainEqual(
        expect.objectContaining({ id: 'site.survey', verdict }),
      );
    });

    test('a second account is held through a failing upgrade and its restore, and the report names it', async () => {
      if (!isPostgres)
        database.sql(
          'GRANT GRANT OPTION ON erp.* TO erp; GRANT SELECT ON mysql.* TO erp; GRANT PROCESS, CONNECTION ADMIN ON *.* TO erp',
        );
      const steps = holdSteps({ builtIn: true }, engine, 'migrate "$DATABASE_URL"');
      const site = await openSite(
        { ...plan, writers: { builtIn: true, endSessions: true, steps } },
        { row: { ...row, exclude: { databases: ['*'], accounts: ['site'] } }, secrets },
      );
      const { port } = new URL(database.url);
      const client = isPostgres
        ? `psql -X postgres://mes:writes@127.0.0.1:${port}/erp -c`
        : `mariadb --no-defaults -h127.0.0.1 -P${port} -umes -pwrites erp -e`;
      const write = () => site.sh(`${client} "INSERT INTO log SELECT 'x' WHERE false"`);
      const original = database.state();
      const { record } = await site.upgrade((name) => {
        if (name === 'run migrate' || name === 'verify') expect(write).toThrow('denied');
      });
      expect(record).toMatchObject({ blockers: [], outcome: 'rolled-back', rollback: { verdict: 'passed' } });
      expect(database.state()).toBe(original);
      write();
      const [hold] = upgradeReport(site.run, [record], [], []).writerHolds;
      expect(holdText(hold, 'en', String).details.join()).toContain(
        isPostgres ? 'Held: account mes.' : 'Held: account mes@%, job erp.purge_log.',
      );
      if (!isPostgres) database.sql('REVOKE SELECT ON mysql.* FROM erp');
    });

    test.skipIf(isPostgres)(
      'a broken view is found while users are online, and neither it nor another account’s objects stop the copy of a signed loss',
      async () => {
        database.sql(
          'CREATE TABLE gone (n int); CREATE VIEW `旧 notes` AS SELECT n FROM gone; DROP TABLE gone',
        );
        database.sql(
          'CREATE VIEW theirs AS SELECT 1 AS n; CREATE TRIGGER theirs BEFORE DELETE ON log FOR EACH ROW DO 1',
        );
        onTestFinished(() => database.sql('DROP VIEW `旧 notes`, theirs; DROP TRIGGER theirs'));
        const site = await openSite(plan, { row, secrets });
        const { loss } = await site.call('countLoss', { since: 1, restores: true, checksCopy: true });
        expect(loss.warnings).toEqual([expect.stringContaining('旧 notes is broken')]);
        const { copy } = await site.call('saveCopy', { holdsSignedLoss: true });
        expect(site.sh(`cd ${copy.location}; cat database.sql views.txt`)).toMatch(/L2.*旧 notes.*gone/s);
      },
    );

    test('a signed loss waits if its built-in copy does not load', async () => {
      const site = await openSite(
        { ...plan, recipe: { ...plan.recipe, restoreCheck: step('check', 'false') } },
        { row, secrets },
      );
      expect(await site.call('saveCopy', { holdsSignedLoss: true })).toEqual({
        results: [
          expect.objectContaining({ verdict: 'failed', evidence: expect.stringContaining('safety-copy-1') }),
        ],
      });
    });

    test('a database and a folder that the upgrade has deleted do not stop the copy', async () => {
      const site = await openSite(plan, { row, secrets: { 'env:OWNER': `${database.url}_perennial` } });
      site.sh('rmdir upload');
      expect((await site.call('saveCopy')).copy.caveats).toHaveLength(2);
    });

    const rehearse = async (options) => {
      const site = await openSite(planOf({ folders: ['upload'] }), {
        secrets,
        others: [{ id: 'live', connection: 'env:OWNER' }],
        ...options,
        row: { staging: true, ...options.row },
      });
      return (await site.call('preflight')).results.find(({ id }) => id === 'site.staging');
    };
    const refused = (text) => ({
      verdict: 'failed',
      isBinding: true,
      evidence: expect.stringContaining(text),
    });

    test.each([
      ['production under another URL', 'env:READER', { connection: 'env:OWNER' }, refused('site live')],
      [
        'another customer’s production',
        'env:READER',
        { connection: 'env:OWNER', customer: 'bohai' },
        refused('***'),
      ],
      [
        'its own database on the same server',
        'env:STAGING',
        { connection: 'env:OWNER' },
        { verdict: 'passed' },
      ],
      [
        'a database that cannot be compared',
        'env:STAGING',
        { connection: 'env:UNSET' },
        { verdict: 'inconclusive' },
      ],
    ])('a rehearsal in %s', async (_, connection, live, result) => {
      expect(await rehearse({ row: { connection }, others: [{ id: 'live', ...live }] })).toMatchObject(
        result,
      );
    });

    test.each(['env:OWNER', 'env:UNSET'])(
      'a rehearsal’s evidence neither names nor counts other customers’ sites: %s',
      async (connection) => {
        const evidenceWith = async (...ids) => {
          const others = ids.map((id) => ({ id, connection, customer: 'bohai' }));
          const { evidence, evidenceParams } = await rehearse({ row: { connection: 'env:STAGING' }, others });
          return JSON.stringify([evidence, evidenceParams]);
        };
        const ofOne = await evidenceWith('bohai-a');
        expect(await evidenceWith('bohai-a', 'bohai-b', 'bohai-c')).toBe(ofOne);
        expect(ofOne).not.toContain('bohai');
      },
    );

    test.skipIf(sshdMissing)('a rehearsal whose scripts reach production over SSH is refused', async () => {
      const { port, user, hostKeys, privateKey, stop } = await startSshd();
      onTestFinished(stop);
      secrets['env:SSH'] = privateKey;
      const ssh = { host: '127.0.0.1', port, user, key: 'env:SSH', hostKey: hostKeys.ed25519 };
      expect(
        await rehearse({
          row: { connection: 'env:STAGING' },
          target: { ssh, env: { DATABASE_URL: 'env:READER' } },
        }),
      ).toMatchObject(refused('scripts'));
    });

    test('a read-only connection to another database fails the site test and the pre-flight, and holds a rollback', async () => {
      expect(await (await openSite(plan, { row, secrets })).tested('sameDatabase')).toMatchObject({
        outcome: 'passed',
      });
      const site = await openSite(plan, { row: { ...row, readOnlyConnection: 'env:STAGING' }, secrets });
      const evidence = expect.stringContaining('readOnlyConnection is not');
      expect(await site.tested('sameDatabase')).toMatchObject({ outcome: 'failed', evidence });
      expect((await site.call('preflight')).results).toContainEqual(
        expect.objectContaining({ verdict: 'failed', evidence }),
      );
      expect((await site.call('countLoss', { since: 1, restores: true })).loss.unknown).toContainEqual(
        evidence,
      );
    });
  },
);

describe('with a vendor’s own steps', () => {
  const upgradeWith = async (backup, more) => {
    const own = {
      backup: step('backup', backup),
      restoreCheck: step('test', ':'),
      snapshot: step('snapshot', ':', 'cp backup-1 upload/data'),
    };
    const site = await openSite(planOf({ folders: ['upload'] }, own, more));
    const file = join(site.folder, 'upload/data');
    writeFileSync(file, 'good');
    const state = await site.upgrade((name) => name === 'run migrate' && writeFileSync(file, 'later'));
    return { ...site, ...state, data: readFileSync(file, 'utf8') };
  };

  test('a backup to a fixed name is not run again, and the restore waits for a decision', async () => {
    const { record, data } = await upgradeWith('cp upload/data backup-1; echo backup=backup-1');
    expect([record.blockers, data]).toMatchObject([[{ finding: 'site.copy', waivable: true }], 'later']);
  });

  test('the loss of an unfinished upgrade is counted from its snapshot', async () => {
    const site = await openSite(planOf({ folders: ['upload'] }));
    const lost = async () => (await site.call('countLoss', { since: 0, restores: true })).loss;
    await site.call('measureInvariants', { change: 'upgrade' });
    expect(await lost()).toMatchObject({ files: { added: 0 }, unknown: [] });
    site.sh('echo order >upload/new');
    expect(await lost()).toMatchObject({
      files: { added: 1, paths: ['upload/new'] },
      unknown: [expect.stringContaining('did not finish')],
    });
  });

  test('a backup that is named after the attempt makes the copy', async () => {
    const { record, data, sh } = await upgradeWith(
      'to=backup-$PERENNIAL_ATTEMPT; cp upload/data $to; echo backup=$to',
    );
    expect([data, sh(`cat ${record.safetyCopies[0].location}`)]).toEqual(['good', 'later']);
  });

  test('a failed copy pages the engineer and the lead, and nothing is restored', async () => {
    const { store } = world;
    const { record, events, data, scope, run } = await upgradeWith('test -z "$PERENNIAL_SAFETY_COPY"', {
      safetyCopy: { rerunBackup: true },
    });
    expect(data).toBe('later');
    const people = [
      [run.author.id, 'engineer'],
      ['on-duty', 'lead'],
      ['other', 'qa'],
    ].map(([id, role], i) =>
      personRow.parse({
        id,
        name: id,
        roles: [role],
        locale: 'en',
        contacts: { email: `${id}@example.com`, phone: `+861380000000${i}` },
      }),
    );
    await store.registers.put(scope, 'people', people, 'test');
    const sent = [];
    const siteUpgrades = { flush: async ({ deliveries }) => sent.push(...deliveries) };
    await siteRecords({ store: { ...store, siteUpgrades }, now: Date.now, origin: () => ({}) }).projectSite({
      record: { ...record, wave: 0 },
      events,
    });
    expect(sent.map(({ recipient }) => recipient).sort()).toEqual([run.author.id, 'on-duty'].sort());
    expect(sent[0]).toMatchObject({
      channel: 'sms',
      fallbacks: [{ channel: 'email' }],
      payload: { subject: expect.stringContaining('safety copy of plant failed') },
    });
  });
});
