/** The packaged site agent on Node for Windows, under Wine, against intake, a web server, PostgreSQL and MySQL. */

import { once } from 'node:events';
import { mkdirSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '@hono/node-server';
import { runSiteCheck } from '@perennial/connectors/gateway/check';
import { noDeps } from '@perennial/connectors/testing/deps';
import { httpSite } from '@perennial/connectors/testing/http-site';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { mysqlMissing, startMysql } from '@perennial/connectors/testing/mysql';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { needed } from '@perennial/connectors/testing/program';
import { agentTarget, askAgent } from '@perennial/connectors/upgrade/agent/target';
import { measure } from '@perennial/connectors/upgrade/health/measure';
import { rootOf } from '@perennial/devstack/here';
import { checkUpgrade } from '@perennial/domain/delivery/upgrade/check/check';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { testSite } from '@perennial/features/delivery/site-test/worker/test-site';
import { sampleIn } from '@perennial/features/prevention/capacity/rules/samples';
import { proposeCheckSet, wantedChecks } from '@perennial/features/prevention/check-set/actions/propose';
import { approve } from '@perennial/features/testing/site-agents';
import { openWorld } from '@perennial/features/testing/world';
import { bundleSiteAgent } from '@perennial/operator/pack/site-agent';
import { upgradeFacts } from '@perennial/store/delivery/site/upgrade-facts';
import { withDatabase } from '@perennial/testkit/stack/fresh';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { openWine, type Wine } from './wine.ts';

const { missing, titled } = needed('wine', 'wine wine64');
const stock = "CREATE TABLE stock (lot text, qty int); INSERT INTO stock VALUES ('批次甲', 20), ('007', 1)";
const asReader = (url: string): string =>
  Object.assign(new URL(url), { username: 'reader', password: 'reads' }).href;

const databases = {
  PostgreSQL: async () => {
    const { url, stop } = await startPostgres();
    onTestFinished(stop);
    const client = new pg.Client(url);
    await client.connect();
    await client.query(
      `${stock}; CREATE ROLE reader LOGIN PASSWORD 'reads'; GRANT SELECT ON stock TO reader`,
    );
    await client.end();
    return asReader(url);
  },
  MySQL: async () => {
    const { url, stop } = await (mysqlMissing ? startMariadb() : startMysql());
    onTestFinished(stop);
    const client = await mysql.createConnection({
      allowPublicKeyRetrieval: true,
      uri: url(),
      multipleStatements: true,
    });
    await client.query(`CREATE DATABASE plant CHARACTER SET utf8mb4; USE plant; ${stock};
      CREATE USER reader IDENTIFIED BY 'reads'; GRANT SELECT ON plant.* TO reader`);
    await client.end();
    return asReader(url('plant'));
  },
};

const page = { kind: 'http', path: '/', expectText: '登录' };
const lots = { kind: 'sql', query: 'SELECT lot, qty FROM stock' };
const [tenant, id, folder] = ['north', 'acme-shanghai', 'D:\\金蝶 erp'];
const plan = aPlan({
  version: 2,
  data: { engine: 'postgresql' },
  checks: [{ id: 'page', probe: page }],
  invariants: [{ id: 'lots', probe: lots }],
});
const collector = (kind, more) => ({
  id: `collector/${kind}`,
  name: kind,
  probe: { how: 'collector', kind, ...more },
});
const collectors = [collector('disk', { paths: ['.', 'C:\\'] }), collector('log', { path: 'erp.log' })];

describe.skipIf(missing)(titled('the site agent on Windows'), () => {
  let wine: Wine;
  let stack: TestStack;
  beforeAll(async () => {
    stack = await startStack();
    wine = await openWine();
    writeFileSync(join(wine.drive, 'agent.mjs'), await bundleSiteAgent(rootOf()));
    mkdirSync(join(wine.drive, '金蝶 erp'));
  }, 600_000);
  afterAll(() => Promise.all([stack.stop(), wine.close()]), 120_000);

  test.each([
    ['PostgreSQL', 'utf16le'],
    ['MySQL', 'utf8'],
  ] as const)('probes %s with a file in %s, and refuses scripts by name', async (engine, encoding) => {
    const [database, since, latest] = [await databases[engine](), Date.now(), {}];
    const world = await openWorld(
      () => ({
        lookMs: 50,
        onCheckResults: async (_, results) => {
          for (const one of results) if (one.at > since) latest[one.check.replace('monitor/', '')] = one;
        },
      }),
      withDatabase(stack.ready.mongodb, engine),
    );
    onTestFinished(() => world.close());
    const [{ store }, scope] = [world, world.scopeOf('lead')];
    const erp = await httpSite((_, response) => response.end('登录'));
    onTestFinished(erp.close);
    const intake = serve({ fetch: world.app.fetch, hostname: '127.0.0.1', port: 0 });
    onTestFinished(() => void intake.close());
    await once(intake, 'listening');

    const { config } = (await world.as('lead', 'POST', '/v1/agents', { body: { id, site: id, folder } }))
      .json;
    const site = {
      ...(await store.registers.get(scope, 'sites', id)),
      url: erp.url,
      checkAgent: id,
      target: { kind: 'agent', id },
    };
    await store.registers.put(scope, 'sites', [site], 'test');
    const disk = (path) => ({ probe: { how: 'disk', path }, down: { above: 100 } });
    const monitors = {
      web: { probe: { how: 'http', url: 'site:/', expectText: '登录' } },
      port: { probe: { how: 'tcp', host: 'site', port: Number(new URL(erp.url).port) } },
      stock: { probe: { how: 'sql', query: 'SELECT sum(qty) FROM stock' } },
      system: disk('C:\\'),
      data: disk(folder),
      absent: disk('Q:\\erp'),
      script: { probe: { how: 'command', script: 'echo 1' } },
    };
    for (const [name, monitor] of Object.entries(monitors)) {
      const body = { name, everyMs: 10_000, ...monitor };
      const { status, json } = await world.as('lead', 'PUT', `/v1/sites/${id}/monitors/${name}`, { body });
      expect(status, JSON.stringify(json)).toBeLessThan(300);
    }
    const checklist = [{ id: 'drive', kind: 'probe', probe: monitors.data.probe, max: 100 }];
    await world.as('lead', 'PUT', '/v1/health-check-plans/acme-2026', { body: { checklist } });
    await approve(world, plan);
    const now = () => world.clock.now;
    const content = { ...(await wantedChecks(store, scope, site)), collectors };
    const { no } = await proposeCheckSet({ store, now }, scope, site, content);
    const asked = await store.approvals.get(scope, `${no}.checks.1`);
    const record = { ...asked, state: 'approved', rev: asked.rev + 1 };
    await store.approvals.flush({ workflowId: 'w', runId: 'r', record, events: [], deliveries: [] });

    // The process knows no other time.
    world.clock.now = Date.now();
    const file = { ...config, url: `http://127.0.0.1:${intake.address().port}`, checks: { database } };
    writeFileSync(join(wine.drive, 'agent.json'), `\uFEFF${JSON.stringify(file)}\r\n`, encoding);
    onTestFinished(wine.kill, 60_000);
    wine.node('D:\\agent.mjs', 'D:\\agent.json');
    const measured = (expected) =>
      vi.waitFor(() => expect(latest, wine.output()).toMatchObject(expected), 90_000);
    const byName = { outcome: 'refused', evidence: expect.stringContaining('on Windows') };
    const ok = { outcome: 'ok' };
    await measured({
      web: ok,
      port: ok,
      stock: { value: 21 },
      system: ok,
      data: ok,
      absent: { outcome: 'refused', evidence: 'The site agent finds no disk at Q:\\erp.' },
      script: byName,
    });

    const box = {
      give: (task) => store.agentTasks.give(tenant, { agent: id, site: id }, task),
      look: (task) => store.agentTasks.look(tenant, task),
    };
    const connectors = { ...noDeps, siteAllow: [], agentBox: () => box };
    const run = (check) =>
      runSiteCheck(connectors, { tenant, site, signed: () => store.checkSets.signed(tenant, id) }, check);
    expect((await run(collectors[0])).collected).toEqual({
      anomalies: expect.any(Array),
      output: expect.stringContaining(folder),
    });
    expect(await run(collectors[1])).toMatchObject(byName);
    const items = await testSite({ store, connectors, now }, { tenant, site: id });
    expect(
      items
        .filter(({ outcome }) => outcome === 'failed')
        .map((item) => item.id)
        .sort(),
      JSON.stringify(items),
    ).toEqual(['monitor/absent', 'monitor/script', 'platform']);
    expect(items).toContainEqual(
      expect.objectContaining({ id: 'health/acme-2026/drive', outcome: 'passed' }),
    );
    expect(JSON.stringify(items)).not.toContain('ENOENT');

    const [target, signal] = [agentTarget(box, 50), AbortSignal.timeout(120_000)];
    const { bavail, bsize } = statfsSync(wine.drive);
    const { value, limit } = sampleIn(await run(content.checks.find((one) => one.id === 'monitor/data')));
    for (const free of [(await target.facts({ signal })).freeBytes, limit - value])
      expect(free / (bavail * bsize)).toBeCloseTo(1, 1);
    const signed = { planHash: planHash(plan), env: {} };
    const probed = {
      ...signed,
      planVersion: 2,
      url: erp.url,
      deps: noDeps,
      target,
      agent: box,
    };
    expect(await measure(page, probed, { signal })).toMatchObject({ pass: true });
    expect((await measure(lots, probed, { signal, whole: true })).digest.text).toBe(
      '["批次甲","20"]\n["007","1"]',
    );
    const call = { tool: 'tables', method: 2, keys: [], timeoutMs: 30_000 };
    expect(await askAgent(box, { kind: 'tool', planHash: signed.planHash, call }, { signal })).toMatchObject({
      results: { tables: { unreadable: [] } },
    });
    const order = {
      ...signed,
      key: 'U-1/s/1/backup/run',
      step: plan.recipe.backup,
      direction: 'run',
      givenAt: 1,
    };
    await expect(target.execute(order, { signal })).rejects.toThrow('on Windows');
    const here = { ...plan, rehearsal: { site: id } };
    expect(checkUpgrade(here, await upgradeFacts(store, scope, here, { now: now() }))).toContainEqual(
      expect.objectContaining({ level: 'error', code: 'platform' }),
    );

    await wine.kill();
    await erp.close();
    wine.node('D:\\agent.mjs', 'D:\\agent.json');
    await measured({ web: { outcome: 'failed' }, port: { outcome: 'failed' } });
  });
});
