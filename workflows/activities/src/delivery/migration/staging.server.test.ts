import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSource } from '@perennial/connectors/database/open-source';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import { stagingArea } from '@perennial/connectors/database/staging/area';
import { clearStagedValues } from '@perennial/connectors/database/staging/clear';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { checkPlan } from '@perennial/domain/delivery/migration/check/check';
import { draftFromMapping } from '@perennial/domain/delivery/migration/draft/from-mapping';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { afterAll, expect, test } from 'vitest';
import { caseFile, mappedRun } from './mapping/testing/mapped-run.ts';
import { aPostgres } from './testing/target-world.ts';

const server = await startPostgres();
const home = mkdtempSync(join(tmpdir(), 'staging-'));
afterAll(async () => {
  await server.stop();
  rmSync(home, { recursive: true });
});

const sql = async (connectionString: string, text: string) => {
  const client = await openSession({ connectionString, name: 'test' });
  return (await textRows(client, text).finally(() => client.end())).flat();
};
await sql(server.url, "CREATE ROLE stager LOGIN CREATEDB CREATEROLE PASSWORD 'one'");
const stagingUrl = `postgres://stager:one@${new URL(server.url).host}/postgres`;
const areaOf = (no?: string, url = stagingUrl, tenant = 'test') =>
  stagingArea({ connection: 'built-in' }, async () => url, { tenant, no });
const temporaryRoles = () =>
  sql(server.url, "SELECT rolname FROM pg_roles WHERE rolname LIKE 'perennial_tmp%'");

const folderOf = (files: Record<string, string>): string => {
  const folder = mkdtempSync(join(home, 'files-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
};
const exported = folderOf({});
cpSync(new URL('mapping/testing/cases/exported-sheets', import.meta.url), exported, { recursive: true });

/** The unedited draft from a mapping. */
const drafted = async (url: string, ddl: string, text: string) => {
  const to = { ...(await aPostgres(server, ddl)), stagingUrl };
  const head =
    'version: 3\nsite: a\nloadOnly: true\napprovals: {load: change}\nsource: {kind: files, connection: env:OLD}\ntarget: {kind: postgres, connection: env:NEW}\n';
  const run = await mappedRun({ kind: 'files', url }, to, head + text);
  const { jobs, job } = run.asking;
  const { source, target } = run.plan;
  const draft = draftFromMapping(
    await jobs.introspect({ database: source }, job),
    await jobs.introspect({ database: target, asTarget: true }, job),
    { source, target, loadOnly: true },
    { text },
  );
  if ('faults' in draft) throw new Error(JSON.stringify(draft));
  run.plan = draft.plan;
  const validate = async (changes: Partial<Plan> = {}): Promise<string> => {
    const plan = { ...run.plan, ...changes };
    const found = await jobs['inspect-plan']({ plan }, job);
    return checkPlan(plan, found.source, found.target, found.facts)
      .map(({ level, code, message }) => `${level} ${code}: ${message}`)
      .join('\n');
  };
  return { to, run, validate, text: draft.text };
};

test('a run’s role reaches only its own database', async () => {
  const [own, again, other] = await Promise.all([
    areaOf('A').url(),
    areaOf('A').url(),
    areaOf('A', stagingUrl, 'rival').url(),
  ]);
  expect(again).toBe(own);
  expect([await areaOf('B').urlOf('A'), await areaOf('B').urlOf('C')]).toEqual([own, undefined]);
  const { pathname, username } = new URL(other);
  await expect(sql(new URL(pathname, own).href, 'SELECT 1')).rejects.toThrow('permission denied');
  for (const text of [
    `SET ROLE ${username}`,
    'SET ROLE stager',
    "SELECT pg_read_file('PG_VERSION')",
    'CREATE DATABASE x',
  ])
    await expect(sql(own, text), text).rejects.toThrow('permission denied');
  await expect(areaOf('A', own).url()).rejects.toThrow('CREATEDB and CREATEROLE');
});

test('a temporary database is dropped, also after its worker died, but not while it is in use', async () => {
  await areaOf().url();
  await sql(
    server.url,
    "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = 'stager'",
  );
  const areas = [areaOf(), areaOf()];
  for (const area of areas) await area.url();
  expect(await temporaryRoles()).toHaveLength(2);
  for (const area of areas) await area.close();
  expect(await temporaryRoles()).toEqual([]);
});

test('exported sheets are drafted, filtered, loaded, and proven after staging was cleared', async () => {
  const mapping = caseFile('exported-sheets.mapping.yaml')
    .replace('upsertKey: []', 'upsertKey: []\n    where: 数量 > 10')
    .replace(/source: \{ from.*/, 'source: SELECT 批号, sum(数量) FROM 期初库存 WHERE 数量 > 10 GROUP BY 1')
    .replace(/.*注册证号.*\n/, '');
  const { to, run, validate, text } = await drafted(
    exported,
    caseFile('exported-sheets.target.sql'),
    mapping,
  );
  expect(text).toContain('is the code 000101 (displayed) or 101 (stored)?');
  expect(text).toContain('9 (合计)');
  expect(run.plan.exclude).toEqual([
    { reason: expect.stringContaining('映射未涉及'), columns: ['物料.注册证号'] },
  ]);
  expect(await validate()).toContain('notice: A copy of the data is kept');
  expect(await validate({ staging: undefined })).toContain('error staging:');
  const source = { kind: 'files', connection: 'env:OLD' } as const;
  expect((await validate({ source })).match(/error sheet:/g)).toHaveLength(5);

  expect(await run.toGo()).toEqual([]);
  expect(await to.sql('SELECT warehouse, count(*), sum(amount) FROM opening_stock GROUP BY 1')).toEqual([
    '成品仓|3|3500.00',
  ]);
  expect(await to.sql('SELECT min(code), sum(owed) FROM party')).toEqual(['000101|2000.80']);

  const staged = async () =>
    sql(await areaOf(run.asking.of.no).url(), 'SELECT relname FROM pg_stat_user_tables');
  expect(await staged()).toContain('期初库存');
  expect(await run.step('clearStaging', 'clearStaging')).toEqual([]);
  expect(await run.disproofs()).toEqual([]);
  expect([await staged(), await temporaryRoles()]).toEqual([[], []]);
});

test('a target is created for exported sheets', async () => {
  const to = await aPostgres(server);
  expect(await (await mappedRun({ kind: 'files', url: exported }, to)).toGo()).toEqual([]);
  expect(await to.sql('SELECT sum(数量), sum(金额), count(仓库) FROM 期初库存')).toEqual(['200|12500|4']);
});

test('a query joins files, and validation names a wrong total and a stray word', async () => {
  const stock = 'code,FQty\n007,"1,200.50"\n007,2\n';
  const folder = folderOf({
    'Stock.csv': `${stock}合计,1202.5\n`,
    'item.csv': 'code,name\n007,导丝\n',
    'log.csv': 'a\n1\n',
  });
  const { to, run, validate } = await drafted(
    folder,
    'CREATE TABLE stock (name text PRIMARY KEY, qty numeric(9,2))',
    `name: joined
verify: { level: L2 }
queries: [{ name: held, sql: "SELECT name, sum(FQty) AS qty FROM Stock JOIN item USING (code) GROUP BY name" }]
tables: [{ name: stock, from: held, to: stock, columns: [{ to: name, value: { from: name } }, { to: qty, value: { from: qty } }] }]`,
  );
  expect(run.plan.exclude).toMatchObject([{ tables: ['log'] }]);
  expect(await run.toGo()).toEqual([]);
  expect(await to.sql('TABLE stock')).toEqual(['导丝|1202.50']);
  writeFileSync(join(folder, 'Stock.csv'), `${stock}008,暂无\n合计,1300\n`);
  const findings = await validate();
  expect(findings).toContain(
    'error sheetTotal: Row 5 of Stock gives the total of FQty as 1300, but the rows add up to 1202.50',
  );
  expect(findings).toContain('Stock.FQty is text, because data row 3');
});

test('malformed rows pass a filter and a query as faults, and a changed file is staged again', async () => {
  const folder = folderOf({ 'a.csv': 'k,qty\nx,+1.50\ny,0\nz,0,0\nw\0,0\n', 'b.csv': 'k,state\ny,open\n' });
  const source = await openSource(
    { kind: 'files', connection: 'env:OLD' },
    async () => folder,
    [{ name: 'q', sql: 'SELECT sum(qty) AS qty FROM a' }],
    { staging: areaOf('A') },
  );
  const read = async (table: string, more = {}) => {
    const rows: unknown[] = [];
    for await (const batch of source.read(
      { table, columns: ['qty'], key: [], ...more },
      {},
      new AbortController().signal,
    ))
      batch.each((row, i) => void rows.push(batch.fault?.(i)?.rule ?? row.join()));
    return rows;
  };
  const faults = ['file.fields', 'file.unreadable'];
  expect(await read('a', { where: 'qty > 0' })).toEqual(['+1.50', ...faults]);
  expect(await read('a', { where: "state = 'open'", merge: [{ table: 'b', on: ['k'] }] })).toEqual([
    '0',
    ...faults,
  ]);
  expect(await read('q')).toEqual(['1.50', ...faults]);
  await expect(read('b', { where: 'k IN (SELECT k FROM a)' })).rejects.toThrow('malformed rows');
  await expect(source.ask?.('WITH d AS (DELETE FROM a RETURNING 1) TABLE d', 1, 60_000)).rejects.toThrow(
    'data-modifying',
  );
  writeFileSync(join(folder, 'a.csv'), 'k,qty\nx,7\n');
  expect(await read('q')).toEqual(['7']);
});

test('an empty cell for a NOT NULL column is quarantined, and clearing removes the row’s values', async () => {
  const { to, run } = await drafted(
    folderOf({ 'a.csv': 'code,name\nx,导丝\n,球囊\n' }),
    'CREATE TABLE a (code text PRIMARY KEY, name text)',
    'name: a\nverify: { level: L2 }\nplainTables: [a]',
  );
  expect(await run.step('probe')).toEqual([]);
  await run.load();
  const held = () =>
    to.sql("SELECT decoded->>'name', raw <> '', reasons->0->>'column' FROM perennial.quarantine");
  expect(await held()).toEqual(['球囊|t|code']);
  // With a MySQL target, the ledger is in the staging database.
  await clearStagedValues({ ...areaOf(), url: async () => to.url });
  expect(await held()).toEqual(['NULL|f|code']);
});
