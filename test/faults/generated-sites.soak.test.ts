/**
 * Sites with every column type and most object types of their server, two databases and a second writer. One upgrade is
 * sound, and the others fail at a random step. The oracle reads values in binary form.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { startOtherMysql } from '@perennial/connectors/testing/mysql';
import { startSystemPostgres } from '@perennial/connectors/testing/postgres';
import { wholeNumber } from '@perennial/testkit/env';
import { pick, seeded } from '@perennial/testkit/random';
import { expect, onTestFinished, test } from 'vitest';
import { filesIn, makeFolder, planOf, releaseOf, startMes } from './sites/common.ts';
import { discoverTypes, objectsOf, tablesOf } from './sites/generate.ts';
import { mysqlEngine } from './sites/mysql-engine.ts';
import { eventually, openPlatform } from './sites/platform.ts';
import { postgresEngine } from './sites/postgres-engine.ts';

const seed = wholeNumber('FAULT_SEED', 1);
const failing = Array.from({ length: wholeNumber('FAULTS', 3) }, (_, i) => `bad${i}`);
const sites = ['stg', 'sound', ...failing];
const databasesOf = (id) => [id, `${id}_002`];

/** A step runs the site's script `STEP.fault` once. */
const productOf = ({ name, client }) => {
  const step = (id, script) =>
    `sql() { ${client}; }\n${script}\nif [ -e ${id}.fault ]; then mv ${id}.fault ran; . ./ran; fi`;
  return {
    product: 'mini',
    engine: name,
    folders: ['upload'],
    cover: { databases: ['{db}_*'], links: ['*'], files: ['app.conf'] },
    commands: {
      version: 'cat VERSION',
      drain: { run: 'touch closed', undo: 'rm -f closed' },
      stop: step('stop', 'touch stopped'),
      start: step('start', 'rm -f stopped'),
      install: step('install', 'echo "$PERENNIAL_TO" >VERSION'),
      migrate: { eachDatabase: true, run: step('$PERENNIAL_DB_NAME', "sql 'ALTER TABLE lot ADD udi int'") },
    },
    checks: [
      {
        id: 'up',
        probe: { kind: 'command', run: 'rm sick 2>/dev/null || echo up' },
        expect: { equals: 'up' },
      },
    ],
  };
};

/** The first site damages every object without an error, and the comparison must name each. */
const faultOf = (random, id, objects) => {
  const all = objects.map(([, damage]) => `sql '${damage}'`);
  const rows = [
    'UPDATE lot SET weight = 123456.76 WHERE id = 1',
    'DELETE FROM lot',
    'UPDATE own_0 SET c0 = NULL',
  ];
  const files = ['echo x >app.conf', 'echo x >upload/2025/a.pdf', 'rm upload/2025', 'rm upload/c.pdf'];
  const damage = pick(random, pick(random, [all, rows.map((sql) => `sql '${sql}'`), files]));
  const byHand = `sql "INSERT INTO receipt (code) VALUES ('BY-HAND')"`;
  if (id === failing[0]) return [id, [...all, byHand].join('\n')];
  return pick(random, [
    ['stop', 'false'],
    ['install', `${damage}; false`],
    [id, `${byHand}; ${damage}; false`],
    [`${id}_002`, `${damage}; false`],
    [`${id}_002`, damage],
    ['start', `${damage}; false`],
    ['start', `${damage}; touch sick`],
  ]);
};

const buildSites = async (engine, server, random, closing) => {
  const home = mkdtempSync(join(tmpdir(), 'perennial-generated-'));
  const root = typeof server.url === 'string' ? server.url : server.url();
  const admin = await engine.connect(root);
  closing.push(() => rmSync(home, { recursive: true }), server.stop, admin.close);
  const urlOf = (pathname, username) =>
    Object.assign(new URL(root), { pathname }, username && { username, password: 'pw' }).href;
  const query = async (url, ...statements) => {
    const session = await engine.connect(url);
    const results = [];
    for (const sql of statements) results.push(await session.query(sql));
    await session.close();
    return results[0];
  };
  const types = await discoverTypes(admin, engine);
  const objects = objectsOf(await engine.objectTypes(admin, root), engine);
  expect([types.size > 60, objects.length > 6]).toEqual([true, true]);
  const product = `CREATE TABLE lot (id ${engine.key}, code varchar(20), weight float(24)); CREATE TABLE receipt (id ${engine.key}, code varchar(20));
    INSERT INTO lot (code, weight) VALUES ('a', 123456.75), ('b', 1234567)`;
  const faults = {};
  for (const id of sites) {
    await makeFolder(home, id);
    await engine.createSite(admin, id, databasesOf(id));
    const chosen = objects.filter(() => id === 'sound' || id === failing[0] || random() < 0.8);
    const own = id === 'stg' ? [] : [...tablesOf(random, types, engine), ...chosen.map(([create]) => create)];
    for (const name of databasesOf(id))
      await query(urlOf(name, id), product, ...own, `GRANT INSERT ON receipt TO ${id}mes`);
    if (!failing.includes(id)) continue;
    faults[id] = faultOf(random, id, chosen);
    writeFileSync(join(home, id, `${faults[id][0]}.fault`), faults[id][1]);
  }
  const stateOf = (id) =>
    Promise.all([filesIn(join(home, id)), ...databasesOf(id).map((name) => engine.state(urlOf(name)))]);
  return { home, urlOf, query, faults, stateOf };
};

test.for([
  ['PostgreSQL', postgresEngine, startSystemPostgres],
  ['MariaDB', mysqlEngine, startMariadb],
  ['MySQL 5.7', mysqlEngine, () => startOtherMysql('oldestMysql')],
  ['MySQL 9.6', mysqlEngine, () => startOtherMysql('newestMysql')],
])(
  'on %s, verified means equal and no acknowledged write is lost',
  { timeout: 1_800_000 },
  async ([title, engine, start]) => {
    const closing = [];
    onTestFinished(async () => {
      for (const close of closing.reverse()) await close();
    });
    const server = await start();
    const random = seeded(seed * 1_000 + title.charCodeAt(title.length - 1));
    const { home, urlOf, query, faults, stateOf } = await buildSites(engine, server, random, closing);
    const env = server.bin ? { PATH: `${server.bin}:/usr/bin:/bin` } : {};
    const rows = sites.map((id) => ({
      id,
      installed: [{ product: 'mini', version: '1.0.0' }],
      connection: `env:DB_${id.toUpperCase()}`,
      target: { kind: 'script', folder: join(home, id), env },
    }));
    const settings = Object.fromEntries(sites.map((id) => [`DB_${id.toUpperCase()}`, urlOf(id, id)]));
    const world = await openPlatform({ home, rows, settings }, closing);
    await world.call('POST', '/v1/products', productOf(engine));
    await world.call('POST', '/v1/releases', releaseOf('mini'));
    const before = await Promise.all(sites.map(stateOf));
    const writers = sites.map((id) => startMes(() => engine.connect(urlOf(id, `${id}mes`))));
    closing.push(...writers.map(({ stop }) => stop));

    const upgrade = await world.start(planOf('mini', sites));
    for (const [i, id] of sites.entries()) {
      const context = `${id}, seed ${seed}: ${faults[id]}`;
      await eventually(() => upgrade.site(id)).toSatisfy(
        ({ outcome, state }) => outcome || state === 'blocked',
      );
      const { state, rollback, blockers, safetyCopies = [] } = await upgrade.site(id);
      const expected = id === 'sound' ? ['done', undefined] : ['rolled-back', 'passed'];
      expect
        .soft([state, rollback?.verdict], `${context} ${JSON.stringify([blockers, rollback])}`)
        .toEqual(expected);
      if (state === 'done')
        for (const name of databasesOf(id)) await query(urlOf(name), 'ALTER TABLE lot DROP udi');
      expect.soft(await stateOf(id), context).toEqual(before[i]);

      const { acknowledged, stop } = writers[i];
      const endedAt = Date.now();
      if (state !== 'blocked') await eventually(() => acknowledged.at(-1).sentAt).toBeGreaterThan(endedAt);
      await stop();
      const live = (await query(urlOf(id), 'SELECT code FROM receipt')).flat();
      expect
        .soft(
          acknowledged.filter(({ code }) => !live.includes(code)),
          context,
        )
        .toEqual([]);
      if (faults[id]?.[1].includes('BY-HAND'))
        expect(await engine.savedRows(safetyCopies[0].location)).toContain('BY-HAND');
    }
    const { evidence } = await upgrade.site(failing[0]);
    const found = evidence
      .flatMap(({ results }) => results)
      .find(({ verdict }) => verdict === 'failed').evidence;
    expect(
      faults[failing[0]][1].match(/own_\w+|extra|citext|===/g).filter((name) => !found.includes(name)),
      found,
    ).toEqual([]);
  },
);
