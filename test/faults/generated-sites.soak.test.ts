/**
 * Each seed draws a site for each engine, with every column type and most object types of its server. It has an idle
 * reader and loses its agent during a step; about half also fail at a step, and some have one of the `hazards`. The oracle reads values in binary form.
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { wholeNumber } from '@perennial/testkit/env';
import { expect, onTestFinished, test } from 'vitest';
import { buildSite, install, openServer, productOf } from './sites/build.ts';
import { planOf, releaseOf, startMes } from './sites/common.ts';
import { drawSite, serversOf, versions } from './sites/draw.ts';
import { mysqlEngine } from './sites/mysql-engine.ts';
import { planOutage } from './sites/outage.ts';
import { eventually, openPlatform } from './sites/platform.ts';
import { postgresEngine } from './sites/postgres-engine.ts';

const seeds = Array.from({ length: wholeNumber('SEEDS', 30) }, (_, i) => wholeNumber('FAULT_SEED', 1) + i);
const engines = [postgresEngine, mysqlEngine];

/** Each site has a server and an agent, so memory limits how many one upgrade takes. */
const batchSize = 10;
const batchesOf = (engine) =>
  [...Map.groupBy(seeds, (_, i) => Math.floor(i / batchSize))].map(([n, batch]) => ({
    // A rehearsal has to reach every site of its product, and those of earlier batches are gone.
    product: `${engine.name}${n}`,
    staging: `${engine.name}${n}stg`,
    sites: batch.map((seed) => drawSite(engine, seed)),
  }));

const closeAll = async (closing) => {
  while (closing.length > 0) await closing.pop()();
};

const print = (line) => process.stdout.write(`${line}\n`);

const openWorld = async (closing) => {
  const home = mkdtempSync(join(tmpdir(), 'perennial-generated-'));
  closing.push(() => rmSync(home, { recursive: true }));
  // Downloads block the process, so they come before anything that has a timeout.
  for (const { bin } of Object.values(versions)) await bin();
  const [rows, settings] = [[], {}];
  for (const engine of engines) {
    const server = await openServer(engine, serversOf[engine.name][0], closing);
    for (const { staging: id, product } of batchesOf(engine)) {
      await install(server, home, { id });
      settings[`DB_${id.toUpperCase()}`] = server.urlOf(id, id);
      rows.push({
        id,
        installed: [{ product, version: '1.0.0' }],
        connection: `env:DB_${id.toUpperCase()}`,
        target: { kind: 'script', folder: join(home, id) },
      });
    }
  }
  return openPlatform({ home, rows, settings }, closing);
};

/** Starts the site's agent, its idle reader and, where the account may hold one, a second writer. */
const startSite = async (world, site, closing) => {
  const { engine, urlOf } = site;
  const { id, client, reader, mayHold, tls } = site.drawn;
  const env = { PATH: `${await versions[client].bin()}:/usr/bin:/bin` };
  await world.addAgent(id, { env, secrets: { DATABASE_URL: urlOf(id, id) + tls } });
  const follow = planOutage(world, site, closing);
  const session = await engine.connect(urlOf(id, { own: id, finished: id, other: 'reader' }[reader]));
  closing.push(session.close);
  await session.query(`BEGIN; SELECT id FROM lot${reader === 'finished' ? '; COMMIT' : ''}`);
  const writer = mayHold ? startMes(() => engine.connect(urlOf(id, `${id}mes`)), 1_000) : undefined;
  if (writer) closing.push(writer.stop);
  return { ...site, follow, writer };
};

const outcomeOf = ({ folder }, { state, rollback }) => {
  const has = (file) => existsSync(join(folder, file));
  if (has('closed') || has('stopped')) return `${state} and offline`;
  if (state === 'blocked' && !has('was-offline')) return 'blocked before downtime';
  if (state === 'rolled-back') return rollback.verdict === 'passed' ? 'rolled back' : 'unverified rollback';
  return state === 'done' ? 'upgraded' : state;
};

const checkData = async ({ databases, query, urlOf, readState, before }, outcome, context) => {
  if (outcome === 'upgraded')
    for (const name of databases) {
      const undo = ['UPDATE lot SET price = 100', 'ALTER TABLE lot DROP udi'];
      const prices = await query(urlOf(name), 'SELECT concat(price) FROM lot', ...undo);
      expect.soft(prices.flat(), context).toEqual(['105.00', '105.00']);
    }
  expect.soft(await readState(), context).toEqual(before);
};

const checkWrites = async ({ writer: { acknowledged, stop }, query, urlOf, drawn }, { state }, context) => {
  const endedAt = Date.now();
  if (state !== 'blocked') await eventually(() => acknowledged.at(-1).sentAt).toBeGreaterThan(endedAt);
  await stop();
  const live = (await query(urlOf(drawn.id), 'SELECT code FROM receipt')).flat();
  expect
    .soft(
      acknowledged.filter(({ code }) => !live.includes(code)),
      context,
    )
    .toEqual([]);
};

const failuresOf = ({ evidence }) =>
  evidence
    .flatMap(({ results }) => results)
    .filter(({ verdict }) => verdict !== 'passed')
    .map((result) => `${result.id}: ${result.evidence}`);

/** The fault was the rollback's cause, the safety copy has its row, and the comparison names each damaged object. */
const checkFault = async ({ engine, bin, script, folder, drawn }, ended, context) => {
  expect.soft(existsSync(join(folder, 'ran')), context).toBe(true);
  if (script.includes('BY-HAND'))
    await expect
      .soft(engine.savedRows(ended.safetyCopies?.[0].location, bin), context)
      .resolves.toContain('BY-HAND');
  if (drawn.fault.kind !== 'objects') return;
  const found = failuresOf(ended).join();
  expect
    .soft(
      script.match(/own_\w+|extra|citext|===/g).filter((name) => !found.includes(name)),
      context,
    )
    .toEqual([]);
};

const checkSite = async (site, ended) => {
  const { id, isSound, fault, hazard } = site.drawn;
  const outcome = outcomeOf(site, ended);
  const expected = fault ? 'rolled back' : 'upgraded';
  const summary = `${id} ${outcome}: ${JSON.stringify(site.drawn)}`;
  const reasons = [...ended.blockers.map(({ reason }) => reason), ended.rollback?.comparison?.evidence];
  const context = [summary, ...failuresOf(ended), ...reasons].join('\n  ');
  print(outcome === expected ? summary : context);
  expect
    .soft(outcome, context)
    .toBeOneOf(isSound ? [expected] : [expected, 'rolled back', 'blocked before downtime']);
  if (hazard === 'undecided') expect.soft(outcome, context).toBe('blocked before downtime');
  await checkData(site, outcome, context);
  if (site.writer) await checkWrites(site, ended, context);
  if (isSound && outcome === expected) {
    expect.soft(ended.wasKilled, context).toBe(true);
    if (fault) await checkFault(site, ended, context);
  }
  return outcome;
};

const upgradeBatch = async (world, engine, { product, staging, sites }, closing) => {
  const installed = [{ product, version: '1.0.0' }];
  await world.addSites(sites.map(({ id }) => ({ id, installed, target: { kind: 'agent', id } })));
  await world.call('POST', '/v1/products', productOf(engine, product));
  await world.call('POST', '/v1/releases', releaseOf(product));
  const running = [];
  for (const drawn of sites)
    running.push(await startSite(world, await buildSite(engine, world.home, drawn, closing), closing));
  const upgrade = await world.start(
    planOf(product, [staging, ...sites.map(({ id }) => id)], batchSize),
    sites.flatMap(({ id, isSound }) => (isSound ? [] : id)),
  );
  return Promise.all(running.map(async (site) => checkSite(site, await site.follow(upgrade))));
};

test('each site is upgraded once, is equal byte for byte, or is blocked before its users go offline', {
  timeout: 900_000 + seeds.length * 120_000,
}, async () => {
  const closing = [];
  onTestFinished(() => closeAll(closing));
  // Each PostgreSQL server listens for this process's exit.
  const maxListeners = process.getMaxListeners();
  process.setMaxListeners(maxListeners + batchSize);
  closing.push(() => process.setMaxListeners(maxListeners));
  const world = await openWorld(closing);
  const tallies = engines.map(async (engine) => {
    const [tally, ofBatch] = [{}, []];
    closing.push(() => closeAll(ofBatch));
    for (const batch of batchesOf(engine)) {
      for (const outcome of await upgradeBatch(world, engine, batch, ofBatch))
        tally[outcome] = (tally[outcome] ?? 0) + 1;
      await closeAll(ofBatch);
    }
    print(`${engine.name}: ${JSON.stringify(tally)}`);
  });
  // Neither engine may start a server after the clean-up has begun.
  await Promise.allSettled(tallies.map((tally) => tally.catch((error) => print(inspect(error)))));
  await Promise.all(tallies);
});
