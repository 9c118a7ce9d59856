import { afterAll, expect, test } from 'vitest';
import { startPostgres } from '../../testing/postgres.ts';
import { freezeDatabase, unfreezeDatabase } from '../cutover/freeze.ts';
import { introspect } from './introspect.ts';
import { openSession } from './session.ts';

const server = await startPostgres(['-c', 'wal_level=logical', '-c', 'autovacuum=off']);
const client = await openSession({ connectionString: server.url, name: 'test', schema: 'public' });
afterAll(async () => {
  await client.end();
  await server.stop();
});

const cached = async (session = client) => (await introspect(session, 'public', undefined, ['sizes'])).tables;
const uncached = async () => (await introspect(client, 'public')).tables;
const definitionsOf = (tables) => tables.map(({ rows: _rows, bytes: _bytes, ...definition }) => definition);

const reset = () =>
  client.query(`DROP SCHEMA IF EXISTS public, stock, depot CASCADE; CREATE SCHEMA public; CREATE SCHEMA stock;
    CREATE TYPE state AS ENUM ('new', 'used');
    CREATE DOMAIN code AS varchar(9);
    CREATE FUNCTION nothing() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
    CREATE TABLE item (id int PRIMARY KEY, code code, state state, price numeric(9, 2), no int NOT NULL);
    CREATE TABLE stock.lot (id int, item int CONSTRAINT of_item REFERENCES item);
    CREATE CONSTRAINT TRIGGER late AFTER INSERT ON item INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION nothing();
    CREATE TABLE log (at int) PARTITION BY RANGE (at);
    CREATE TABLE log1 PARTITION OF log FOR VALUES FROM (0) TO (9);
    CREATE TABLE base (id int); CREATE TABLE child (id int);
    CREATE VIEW items AS SELECT id FROM item`);

test.each([
  'CREATE TABLE added ()',
  'DROP TABLE base',
  'ALTER TABLE item RENAME TO article',
  'ALTER TABLE base SET SCHEMA stock',
  'ALTER SCHEMA stock RENAME TO depot',
  'ALTER TABLE item ADD note text',
  'ALTER TABLE item DROP price',
  'ALTER TABLE item RENAME price TO cost',
  'ALTER TABLE item ALTER price TYPE numeric(12, 2)',
  'ALTER TABLE item ALTER price SET NOT NULL',
  'ALTER TABLE item ALTER price SET DEFAULT 0',
  'ALTER TABLE item ALTER no ADD GENERATED ALWAYS AS IDENTITY',
  'CREATE UNIQUE INDEX CONCURRENTLY ON item (no)',
  'ALTER TABLE item ADD UNIQUE (no) DEFERRABLE',
  'ALTER TABLE stock.lot DROP CONSTRAINT of_item',
  'ALTER TABLE base ADD FOREIGN KEY (id) REFERENCES item',
  'ALTER TABLE item REPLICA IDENTITY NOTHING',
  'ALTER TABLE log1 SET UNLOGGED',
  'ALTER TABLE log DETACH PARTITION log1',
  'ALTER TABLE child INHERIT base',
  'ALTER TABLE item DISABLE TRIGGER late',
  'CREATE RULE ignored AS ON INSERT TO base DO INSTEAD NOTHING',
  'CREATE OR REPLACE VIEW items AS SELECT id, no FROM item',
  "ALTER TYPE state ADD VALUE 'scrapped'",
  "ALTER TYPE state RENAME VALUE 'used' TO 'sold'",
  'ALTER TYPE state RENAME TO condition',
  'ALTER DOMAIN code SET NOT NULL',
])('the cached tables follow %s', async (ddl) => {
  await reset();
  const before = definitionsOf(await cached());
  await client.query(ddl);
  const after = definitionsOf(await uncached());
  expect(after).not.toEqual(before);
  expect(definitionsOf(await cached())).toEqual(after);
});

test('the estimate of rows follows a tenfold growth', async () => {
  await reset();
  await client.query('INSERT INTO base SELECT generate_series(1, 50); ANALYZE base');
  await cached();
  await client.query('INSERT INTO base SELECT generate_series(1, 450); ANALYZE base');
  expect((await cached()).find(({ name }) => name === 'base').rows).toBe(500);
});

test('writes, temporary tables and the freeze cause no new reading', async () => {
  await reset();
  const before = await cached();
  await client.query('INSERT INTO base VALUES (1); CREATE TEMP TABLE scratch (id int PRIMARY KEY)');
  await freezeDatabase(client, [], { schema: 'public', tables: ['item', 'base'] });
  expect(await cached()).toBe(before);
  await unfreezeDatabase(client);
});

test('databases from one template do not share their entries', async () => {
  const sessions = [];
  for (const name of ['one', 'other']) {
    await client.query(`CREATE DATABASE ${name}`);
    sessions.push(
      await openSession({ connectionString: server.url.replace(/postgres$/, name), name: 'test' }),
    );
  }
  expect(await cached(sessions[0])).not.toBe(await cached(sessions[1]));
  await Promise.all(sessions.map((session) => session.end()));
});
