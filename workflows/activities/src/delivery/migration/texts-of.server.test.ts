import { type ScanLimits, scanEncodings } from '@perennial/connectors/database/encoding/scan';
import { toGbk } from '@perennial/connectors/database/gbk';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { FileWorld } from '@perennial/connectors/database/testing/file-world';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { checkPlan } from '@perennial/domain/delivery/migration/check/check';
import { parsePlan } from '@perennial/domain/delivery/migration/plan/read';
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { jobHandlers } from '../migration-job/handlers.ts';

const names = Array.from({ length: 60 }, (_, i) => {
  const kinds = ['注射器', '无菌导管', '输液泵', '一次性手套', '心电监护仪'];
  return `${kinds[i % kinds.length]}${'甲乙丙丁'[i % 4]} ${i}`;
});
const written = {
  'utf-8': (text: string) => Buffer.from(text),
  'gb18030': (text: string) => Buffer.from(toGbk(text)),
};

let server: TestPostgres;
let files: FileWorld;
const secrets = new Map<string, string>();
const noStore = () => Promise.reject(new Error('no job writes a report'));
const handlers = jobHandlers({
  planOf: async () => undefined,
  reports: { note: noStore, measured: noStore, sources: noStore, seal: noStore },
  resolveSecret: async (name) => secrets.get(name) ?? '',
});

const legacyDatabase = async (name: string, texts: readonly Buffer[]): Promise<void> => {
  const admin = await openSession({ connectionString: server.url, name: 'test' });
  await admin.query(
    `CREATE DATABASE "${name}" ENCODING 'SQL_ASCII' TEMPLATE template0 LC_COLLATE 'C' LC_CTYPE 'C'`,
  );
  await admin.end();
  const connectionString = server.url.replace(/postgres$/, name);
  const legacy = await openSession({ connectionString, name: 'test', schema: 'public' });
  await legacy.query('CREATE TABLE t_item (id int PRIMARY KEY, name text)');
  for (const [i, bytes] of texts.entries())
    await legacy.query(`INSERT INTO t_item VALUES (${i}, convert_from($1::bytea, 'SQL_ASCII'))`, [bytes]);
  await legacy.end();
  secrets.set(`secret:${name}`, connectionString);
};

beforeAll(async () => {
  server = await startPostgres();
  files = await FileWorld.start();
  secrets.set('secret:new', server.url);
  const target = await openSession({ connectionString: server.url, name: 'test', schema: 'public' });
  await target.query('CREATE TABLE item (id int PRIMARY KEY, name text)');
  await target.end();
}, 60_000);
afterAll(async () => {
  await files?.stop();
  await server?.stop();
});

/** What the check says of the encoding, with the line of the plan. */
const saidOf = async (kind: 'postgres' | 'files', connection: string, encoding: Encoding) => {
  const text = `version: 3
name: texts
site: acme
source:
  kind: ${kind}
  connection: secret:${connection}
  encoding: ${encoding}
target: { kind: postgres, connection: 'secret:new' }
tables:
  - name: items
    from: t_item
    to: item
    columns:
      - { to: id, value: { from: id } }
      - { to: name, value: { from: name } }
verify: { level: L2 }
approvals: { load: change, goNoGo: change }
`;
  const read = parsePlan(text);
  if ('faults' in read) throw new Error(JSON.stringify(read.faults));
  const { source, target, facts } = await handlers['inspect-plan'](
    { plan: read.plan },
    { tenant: 'demo', id: 'j' },
  );
  return checkPlan(read.plan, source, target, facts, read.lineOf)
    .filter(({ code }) => code === 'encoding')
    .map(({ level, line, message, remedy }) => `${level} ${line} ${message} ${remedy}`);
};

const misread = (count: number, wrong: string, right: string) =>
  expect.stringMatching(
    `^error 4 ${count} of ${count} .* t_item.name do not look like ${wrong}.*\\b${right}\\b`,
  );

test('a SQL_ASCII database that is written in another encoding than the plan says is told at its line', async () => {
  await legacyDatabase('old-gbk', names.map(written.gb18030));
  await legacyDatabase('old-utf8', names.map(written['utf-8']));
  expect(await saidOf('postgres', 'old-gbk', 'utf-8')).toEqual([misread(60, 'utf-8', 'gbk')]);
  expect(await saidOf('postgres', 'old-utf8', 'gbk')).toEqual([misread(60, 'gbk', 'utf-8')]);
  expect(await saidOf('postgres', 'old-gbk', 'gb18030')).toEqual([]);
  expect(await saidOf('postgres', 'old-utf8', 'utf-8')).toEqual([]);
});

test('latin1, which reads any bytes, is found out where they are Chinese', async () => {
  expect(await saidOf('postgres', 'old-gbk', 'latin1')).toEqual([misread(60, 'latin1', 'gbk')]);
  expect(await saidOf('postgres', 'old-utf8', 'latin1')).toEqual([misread(60, 'latin1', 'utf-8')]);
  const western = ['Größe', 'Müller', 'Käse', 'Straße', 'Übung', 'façade'];
  const texts = names.map((_, i) => Buffer.from(`${western[i % western.length]} ${i}`, 'latin1'));
  await legacyDatabase('western', texts);
  expect(await saidOf('postgres', 'western', 'latin1')).toEqual([]);
});

test('a single broken value does not block a plan, but a handful of texts in another encoding do', async () => {
  const broken = Buffer.from([0x41, 0xff, 0xff]);
  await legacyDatabase('broken', [...names.map(written.gb18030), broken]);
  expect(await saidOf('postgres', 'broken', 'gb18030')).toEqual([]);
  await legacyDatabase('few', names.slice(0, 10).map(written.gb18030));
  expect(await saidOf('postgres', 'few', 'utf-8')).toEqual([misread(10, 'utf-8', 'gbk')]);
});

test('so it is with text files, but for those that say their own encoding', async () => {
  secrets.set('secret:files', files.folder);
  const lines = ['id,name', ...names.map((name, i) => `${i},${name}`), ''].join('\n');
  await files.put('t_item.csv', written.gb18030(lines));
  expect(await saidOf('files', 'files', 'utf-8')).toEqual([misread(60, 'utf-8', 'gbk')]);
  expect(await saidOf('files', 'files', 'gb18030')).toEqual([]);
  await files.put('t_item.columns', '{"encoding": "gb18030"}');
  expect(await saidOf('files', 'files', 'utf-8')).toEqual([]);
});

test('a table that was not scanned in time is named, not taken for clean', async () => {
  await legacyDatabase('late', names.map(written.gb18030));
  const scan = (limits: ScanLimits) =>
    scanEncodings(
      { kind: 'postgres', connection: 'secret:late' },
      async (name) => secrets.get(name) ?? '',
      [{ table: 't_item', columns: ['name'], key: ['id'] }],
      limits,
    );
  expect(await scan({ withinMs: 0 })).toEqual({ columns: [], unfinished: ['t_item'] });
  const pace = { next: async () => ({ rows: 7 }), done: async () => undefined };
  expect(await scan({ pace })).toMatchObject({
    columns: [{ groups: [{ detected: ['gbk'], count: 60 }] }],
    unfinished: [],
  });
});
