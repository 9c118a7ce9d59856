/** A real database, web server and folder. Each item of the site test must see its own subject break. */
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { asActivity } from '@perennial/activities/delivery/migration/testing/as-activity';
import { testSites } from '@perennial/activities/delivery/upgrade/test-sites';
import { startErpDatabase } from '@perennial/connectors/testing/erp-databases';
import { systemPostgres } from '@perennial/connectors/testing/postgres';
import { customerRow, siteRow } from '@perennial/domain/customers/register/schema';
import { stateOf } from '@perennial/domain/delivery/site-test/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { systemActor } from '@perennial/domain/scope/rules';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openStore } from '../../../open-store.ts';
import { wantedChecks } from '../../../prevention/check-set/actions/propose.ts';
import { saveProduct } from '../../../prevention/product/actions/save.ts';
import { syncMonitors } from '../../../prevention/product/actions/sync-monitors.ts';
import { productFile } from '../../../prevention/product/model.ts';
import { testForPlan, testSite } from './test-site.ts';
import { runTrials } from './trial.ts';

test('what does not finish in time is not tried, and no evidence is no pass', async () => {
  const items = await runTrials([{ id: 'hangs', run: () => new Promise(() => {}) }], AbortSignal.timeout(5));
  expect([stateOf(items), stateOf([])]).toEqual(['incomplete', 'incomplete']);
});

describe.skipIf(!systemPostgres)('at a site', () => {
  const sql = (query) => ({ how: 'sql', query });
  const commands = { version: 'cat VERSION', stop: 'touch ran', start: 'touch ran', install: 'touch ran' };
  const product = {
    product: 'erp',
    engine: 'postgresql',
    exclude: { accounts: ['site'] },
    commands,
    monitors: [{ id: 'web', name: 'Web', probe: { how: 'http', url: 'site:/', expectText: 'Sign in' } }],
    invariants: [{ id: 'lots', probe: sql('SELECT * FROM lot') }],
    checklist: [{ id: 'jobs', kind: 'probe', probe: sql('SELECT 0'), max: 0 }],
    metrics: {
      'customer-otif': { sql: 'SELECT current_date AS day, 1 AS numerator, 1 AS denominator FROM lot' },
    },
  };
  const web = createServer((_, response) => response.end('Sign in'));
  const world = {};
  beforeAll(async () => {
    world.store = openStore({ uri: freshDatabase() });
    await world.store.ensureIndexes();
    world.database = await startErpDatabase.postgresql();
    world.database.sql("ALTER ROLE reader LOGIN PASSWORD 'reads'; GRANT pg_read_all_data TO reader");
    await once(web.listen(0, '127.0.0.1'), 'listening');
  }, 120_000);
  afterAll(async () => {
    web.close();
    await Promise.all([world.store.close(), world.database.stop()]);
  });

  const aSite = async ({ file = {}, row = {}, target = {}, isSigned = true } = {}) => {
    const { store, database } = world;
    const scope = { tenant: freshName('vendor'), actor: systemActor, requestId: 'test' };
    const folder = mkdtempSync(join(tmpdir(), 'site-test-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'VERSION'), '1.0.0\n');
    const host = `127.0.0.1:${web.address().port}`;
    const site = siteRow.parse({
      id: 'plant',
      name: 'Plant',
      customer: 'acme',
      installed: [{ product: 'erp', version: '1.0.0' }],
      url: `http://${host}`,
      connection: 'env:OWNER',
      readOnlyConnection: 'env:READER',
      target: { kind: 'script', folder, env: { PATH: `${systemPostgres}:/usr/bin:/bin` }, ...target },
      ...row,
    });
    await store.registers.put(scope, 'customers', [customerRow.parse({ id: 'acme', name: 'Acme' })], 'test');
    await store.registers.put(scope, 'sites', [site], 'test');
    await saveProduct({ store, now: Date.now }, scope, {
      file: productFile.parse({ ...product, ...file }),
      text: '',
    });
    await syncMonitors(store, scope);
    const set = isSigned ? { hash: '', content: await wantedChecks(store, scope, site) } : undefined;
    const as = (login) => database.url.replace(/erp:.*@/, `${login}@`);
    const secrets = {
      'env:OWNER': database.url,
      'env:READER': as('reader:reads'),
      'env:WRONG': as('erp:wrong'),
    };
    const connectors = {
      siteAllow: [{ target: host }],
      siteFolders: [{ target: tmpdir() }],
      resolveSecret: async (name) => secrets[name] ?? Promise.reject(new Error(`${name} is not set`)),
    };
    const deps = { store: { ...store, checkSets: { signed: async () => set } }, connectors, now: Date.now };
    const open = async () =>
      (await testSite(deps, { tenant: scope.tenant, site: site.id })).filter(
        ({ outcome }) => outcome !== 'passed',
      );
    return { folder, deps, tenant: scope.tenant, open };
  };

  test('unsigned commands are not tried, and leave no trace', async () => {
    const { open, folder } = await aSite({ isSigned: false, target: { facts: 'touch ran' } });
    expect(await open()).toMatchObject([
      { id: 'upgrade/version', outcome: 'notTried' },
      { id: 'upgrade/prerequisites', outcome: 'notTried' },
    ]);
    expect(readdirSync(folder)).toEqual(['VERSION']);
  });

  test('once signed, everything that only reads passes, and nothing has changed', async () => {
    const before = world.database.state();
    const regression = [{ id: 'books', probe: { how: 'command', script: 'touch ran' } }];
    const { open, folder } = await aSite({ file: { regression } });
    expect(await open()).toMatchObject([{ id: 'upgrade/check/books', outcome: 'notTried' }]);
    expect(readdirSync(folder)).toEqual(['.perennial', 'VERSION']);
    expect(world.database.state()).toBe(before);
  });

  test('the survey fails for a writer that cannot be held, and spares both of the site’s accounts', async () => {
    const BACKUP_DATABASE_URL = world.database.url.replace(/erp:.*@/, 'site:site-password@');
    const surveyOf = async (target) => {
      const { open, deps, tenant } = await aSite({ file: { exclude: {} }, target, isSigned: false });
      const found = (await open()).find(({ id }) => id === 'survey');
      return { ...found, ...(await deps.store.siteSurveys.get(tenant, 'plant')) };
    };
    expect(await surveyOf({})).toMatchObject({
      outcome: 'failed',
      evidence: expect.stringMatching(/not held.*: site/),
    });
    expect((await surveyOf({ env: { BACKUP_DATABASE_URL } })).items).toContainEqual({
      kind: 'accounts',
      name: 'erp',
      obstacle: 'ownAccount',
    });
  });

  test('a site that is no longer registered claims no database', async () => {
    world.database.sql('CREATE DATABASE books OWNER erp');
    onTestFinished(() => world.database.sql('DROP DATABASE books WITH (FORCE)'));
    const { open, deps, tenant } = await aSite({ row: { cover: { databases: ['books'] } }, isSigned: false });
    await open();
    const survey = await deps.store.siteSurveys.get(tenant, 'plant');
    await deps.store.siteSurveys.put({
      ...survey,
      site: 'gone',
      home: { ...survey.home, database: 'books' },
    });
    expect((await open()).map(({ id }) => id)).not.toContain('survey');
  });

  test('a refused login fails the survey', async () => {
    const { open } = await aSite({
      row: { connection: 'env:WRONG', readOnlyConnection: undefined },
      isSigned: false,
    });
    expect(await open()).toContainEqual(expect.objectContaining({ id: 'survey', outcome: 'failed' }));
  });

  test('a security query that cannot judge is a warning', async () => {
    const { open } = await aSite({ file: { security: { accounts: "SELECT NULL, 'no login table'" } } });
    expect(await open()).toContainEqual(
      expect.objectContaining({ id: 'security/accounts', outcome: 'warning' }),
    );
  });

  test('a table whose rows are hidden cannot be compared', async () => {
    world.database.sql('ALTER TABLE lot ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY');
    onTestFinished(() => world.database.sql('ALTER TABLE lot DISABLE ROW LEVEL SECURITY'));
    expect(await (await aSite({ isSigned: false })).open()).toContainEqual({
      id: 'upgrade/tables',
      outcome: 'failed',
      evidence: expect.stringMatching(/lot.*row-level/),
      evidenceCode: 'siteTest.unreadable',
      evidenceParams: expect.objectContaining({ table: expect.stringContaining('lot') }),
    });
  });

  const page = { ...product.monitors[0], probe: { how: 'http', url: 'site:/', expectText: 'Other' } };
  test.each([
    ['connection', /password/, { row: { connection: 'env:WRONG' } }],
    ['connection', /mysql/, { file: { engine: 'mysql' }, isSigned: false }],
    ['readOnlyConnection', /only read/, { row: { readOnlyConnection: 'env:OWNER' } }],
    ['target', /does not exist/, { target: { folder: join(tmpdir(), freshName('missing')) } }],
    ['target', /env:UNSET/, { target: { env: { KEY: 'env:UNSET' } } }],
    ['target', /agent add/, { row: { target: { kind: 'agent', id: 'absent' } } }],
    ['syntax', /facts/, { target: { facts: 'echo "' } }],
    ['upgrade/version', /0\.9/, { file: { commands: { ...commands, version: 'echo 0.9' } } }],
    [
      'upgrade/version',
      /exited with 1/,
      { file: { commands: { ...commands, version: 'false | cat; echo 1.0.0' } } },
    ],
    ['upgrade/prerequisites', /CREATEDB/, { row: { connection: 'env:READER' } }],
    [
      'upgrade/invariant/lots',
      /typo/,
      { file: { invariants: [{ id: 'lots', probe: sql('SELECT typo FROM lot') }] } },
    ],
    ['upgrade/check/web', /Other/, { file: { monitors: [page] } }],
    ['monitor/web', /Other/, { file: { monitors: [page] } }],
    [
      'health/jobs',
      /typo/,
      { file: { checklist: [{ ...product.checklist[0], probe: sql('SELECT typo') }] } },
    ],
    ['security/accounts', /typo/, { file: { security: { accounts: 'SELECT typo' } } }],
    [
      'metric/customer-otif',
      /numerator/,
      { file: { metrics: { 'customer-otif': { sql: 'SELECT current_date AS day' } } } },
    ],
  ])('%s fails with %s', async (id, cause, broken) => {
    expect(await (await aSite(broken)).open()).toContainEqual(
      expect.objectContaining({ id, outcome: 'failed', evidence: expect.stringMatching(cause) }),
    );
  });

  test('before a plan is signed, its failures are shown and its commands do not run', async () => {
    const { deps, tenant, folder } = await aSite();
    const plan = aPlan({
      checks: [{ id: 'own', probe: { kind: 'command', run: 'touch ran' } }],
      regression: [],
      invariants: [{ id: 'lots', probe: { kind: 'sql', query: 'SELECT typo' } }],
    });
    expect(await asActivity(() => testSites(testForPlan(deps), tenant, plan, ['plant']))).toMatchObject({
      findings: [{ id: 'plant/upgrade/invariant/lots', waivable: true }],
      warnings: [{ message: expect.stringMatching(/plant.*typo/) }, { code: 'notTried' }],
    });
    expect(readdirSync(folder)).toEqual(['VERSION']);
  });
});
