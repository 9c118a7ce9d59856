/** Builds a drawn site on a server of its own, and the product that it runs. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pick } from '@perennial/testkit/random';
import { expect } from 'vitest';
import { filesIn, makeFolder } from './common.ts';
import { versions } from './draw.ts';
import { discoverTypes, objectsOf, tablesOf } from './generate.ts';
import { hazards } from './hazards.ts';

/** A step waits while the site has the file `STEP.wait`, and runs the site's script `STEP.fault` once. */
export const productOf = ({ name, client }, product) => {
  const step = (id, script, fault = id) => `sql() { ${client}; }
while [ -e ${id}.wait ]; do sleep 0.2; done
${script}
if [ -e ${fault}.fault ]; then mv ${fault}.fault ran; . ./ran; fi`;
  // A second run raises the prices again without an error.
  const migration = `sql 'UPDATE lot SET price = price * 1.05'
sql 'SELECT udi FROM lot' >/dev/null 2>&1 || sql 'ALTER TABLE lot ADD udi int'`;
  return {
    product,
    engine: name,
    folders: ['upload'],
    cover: { databases: ['{db}_*'], links: ['*'], files: ['app.conf'] },
    exclude: { databases: ['legacy'], accounts: ['site'] },
    commands: {
      version: 'cat VERSION',
      drain: { run: step('drain', 'touch closed was-offline'), undo: 'rm -f closed' },
      stop: step('stop', 'touch stopped'),
      start: step('start', 'rm -f stopped'),
      install: { run: step('install', 'echo "$PERENNIAL_TO" >VERSION'), timeoutMs: 45_000 },
      migrate: {
        run: step('migrate', migration, '$PERENNIAL_DB_NAME'),
        timeoutMs: 45_000,
      },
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

const faultScript = (random, kind, objects) => {
  const all = objects.map(([, damage]) => `sql '${damage}'`);
  const rows = [
    'UPDATE lot SET weight = 123456.76 WHERE id = 1',
    'DELETE FROM lot',
    'UPDATE own_0 SET c0 = NULL',
  ];
  const files = ['echo x >app.conf', 'echo x >upload/2025/a.pdf', 'rm upload/2025', 'rm upload/c.pdf'];
  const damage = pick(random, pick(random, [all, rows.map((sql) => `sql '${sql}'`), files]));
  const byHand = `sql "INSERT INTO receipt (code) VALUES ('BY-HAND')"`;
  return {
    error: 'false',
    damage: `${damage}; false`,
    byHand: `${byHand}; ${damage}; false`,
    objects: [...all, byHand].join('\n'),
    silent: damage,
    sick: `${damage}; touch sick`,
  }[kind];
};

export const openServer = async (engine, version, closing) => {
  const server = await versions[version].start();
  closing.push(server.stop);
  const root = typeof server.url === 'string' ? server.url : server.url();
  const admin = await engine.connect(root);
  closing.push(admin.close);
  const urlOf = (pathname, username) =>
    Object.assign(new URL(root), { pathname }, username && { username, password: 'pw' }).href;
  const query = async (url, ...statements) => {
    const session = await engine.connect(url);
    const results = [];
    for (const sql of statements) results.push(await session.query(sql));
    await session.close();
    return results[0];
  };
  return { engine, root, admin, urlOf, query, bin: await versions[version].bin() };
};

/** Creates the site's folder and two databases, with the product's tables and the statements `own`. Returns their names. */
export const install = async ({ engine, admin, urlOf, query }, home, { id, mayHold = true }, own = []) => {
  const databases = [id, `${id}_002`];
  await makeFolder(home, id);
  await engine.createSite(admin, id, databases, mayHold);
  const product = `CREATE TABLE lot (id ${engine.key}, code varchar(20), weight float(24), price decimal(9, 2), label json);
    CREATE TABLE receipt (id ${engine.key}, code varchar(20));
    INSERT INTO lot (code, weight, price, label) VALUES ('a', 123456.75, 100, '{"n": "客户😀"}'), ('客户😀𠮷', 1234567, 100, NULL)`;
  for (const name of databases) {
    await query(urlOf(name, id), product, ...own);
    if (mayHold) await query(urlOf(name), `GRANT INSERT ON receipt TO ${id}mes`);
  }
  return databases;
};

const catalogues = new Map();

const readCatalogue = async ({ engine, admin, root }) => {
  const types = await discoverTypes(admin, engine);
  const objects = objectsOf(await engine.objectTypes(admin, root), engine);
  expect([types.size > 60, objects.length > 6]).toEqual([true, true]);
  return { types, objects };
};

/** The settings come last, so that the data is stored as it was written. */
export const buildSite = async (engine, home, drawn, closing) => {
  const { id, random, fault } = drawn;
  const server = await openServer(engine, drawn.server, closing);
  const { admin, urlOf, query, bin } = server;
  if (!catalogues.has(drawn.server)) catalogues.set(drawn.server, await readCatalogue(server));
  const { types, objects } = catalogues.get(drawn.server);
  const chosen = objects.filter(() => fault?.kind === 'objects' || random() < 0.8);
  const own = [...tablesOf(random, types, engine), ...chosen.map(([create]) => create)];
  const databases = await install(server, home, drawn, own);
  await query(urlOf(id), `CREATE USER reader ${engine.password} 'pw'`, 'GRANT SELECT ON lot TO reader');
  const folder = join(home, id);
  await hazards[drawn.hazard]?.(server, id, folder, closing);
  await engine.configure(admin, drawn.settings);
  const script = fault ? faultScript(random, fault.kind, chosen) : '';
  if (fault) {
    const name = fault.step === 'migrate' ? databases[fault.isSecond ? 1 : 0] : fault.step;
    writeFileSync(join(folder, `${name}.fault`), script);
  }
  const readState = () =>
    Promise.all([filesIn(folder), ...databases.map((name) => engine.state(urlOf(name), bin))]);
  return { ...server, drawn, folder, databases, script, readState, before: await readState() };
};
