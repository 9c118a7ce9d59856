import mysql from 'mysql2/promise';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { mariadbMissing, startMariadb } from '../../testing/mariadb.ts';
import { mysqlMissing, startMysql } from '../../testing/mysql.ts';
import { startPostgres } from '../../testing/postgres.ts';
import { runProbe } from '../run.ts';

const zone = ['--default-time-zone=+08:00'];
/** The grants are those of the manual. */
const mysqlUsers = [
  "CREATE USER blind IDENTIFIED BY 'p', watcher IDENTIFIED BY 'p'",
  'GRANT SELECT ON erp.* TO blind, watcher',
  'GRANT SELECT ON set1.* TO watcher',
  'GRANT PROCESS ON *.* TO watcher',
];
const lockViews = ['data_lock_waits', 'metadata_locks', 'threads'];
const servers = [
  {
    name: 'PostgreSQL',
    start: () => startPostgres(['-c', 'timezone=Asia/Shanghai']),
    users: [
      "CREATE USER blind PASSWORD 'p'",
      "CREATE USER watcher PASSWORD 'p' IN ROLE pg_read_all_stats",
      'GRANT CONNECT ON DATABASE set1 TO watcher',
    ],
  },
  { name: 'MariaDB', missing: mariadbMissing, start: () => startMariadb(zone), users: mysqlUsers },
  {
    name: 'MySQL',
    missing: mysqlMissing,
    start: () => startMysql(zone),
    users: [
      ...mysqlUsers,
      ...lockViews.map((view) => `GRANT SELECT ON performance_schema.${view} TO watcher`),
    ],
  },
];

for (const { name, missing, start, users } of servers)
  describe.skipIf(missing)(name, () => {
    const isPostgres = name === 'PostgreSQL';
    const open = [];
    let server: Awaited<ReturnType<typeof start>>;
    const urlOf = (parts) => Object.assign(new URL(isPostgres ? server.url : server.url()), parts).href;
    const session = async (database, ...statements) => {
      const url = urlOf(database && { pathname: database });
      const client = isPostgres
        ? new pg.Client(url)
        : await mysql.createConnection({ allowPublicKeyRetrieval: true, uri: url });
      await client.connect();
      for (const sql of statements) await client.query(sql);
      const one = { client, id: client.processID ?? client.threadId };
      open.push(one);
      return one;
    };
    const waiter = async (database, ...statements) => {
      const one = await session(database, ...statements.slice(0, -1));
      one.pending = one.client.query(statements.at(-1));
    };
    const collect = async (scope = {}, username = 'watcher', context = {}) => {
      const url = urlOf({ username, password: 'p', pathname: 'erp' });
      const probe = {
        how: 'collector',
        kind: 'blocking',
        databases: [],
        ifGranted: [],
        excluded: [],
        ...scope,
      };
      const result = await runProbe(
        probe,
        { allow: [], database: async () => ({ url, trusted: true }) },
        { inputs: [JSON.stringify(context)] },
      );
      return result.collected ?? result.evidence;
    };
    // InnoDB refreshes its lock views only after 100 ms without a reader.
    const eventually = (...args) => expect.poll(() => collect(...args), { interval: 250, timeout: 15_000 });
    const update = (id) => `UPDATE lot SET note = 'PRIVATE' WHERE id = ${id}`;

    beforeAll(async () => {
      server = await start();
      const databases = ['erp', 'erp_02', 'set1', 'set2'];
      await session('', ...databases.map((one) => `CREATE DATABASE ${one}`), ...users);
      for (const one of databases)
        await session(
          one,
          'CREATE TABLE lot (id int PRIMARY KEY, note text)',
          'INSERT INTO lot (id) VALUES (1), (2)',
        );
    }, 120_000);
    afterEach(() =>
      Promise.all(
        open.splice(0).map(({ client, pending }) => Promise.resolve(pending).then(() => client.end())),
      ),
    );
    afterAll(() => server?.stop());

    test('a chain of row locks has one head, in the site’s databases only, and a blind account says so', async () => {
      expect(await collect()).toEqual({ anomalies: [], output: '==> erp <==\n' });
      const began = Date.now();
      for (const database of ['set1', 'set2']) {
        await session(database, 'BEGIN', update(1));
        await waiter(database, update(1));
      }
      const head = await session('erp_02', 'BEGIN', update(1));
      await waiter('erp_02', 'BEGIN', update(2), update(1));
      await waiter('erp_02', update(2));
      await waiter('erp_02', update(2));
      const scope = { databases: ['{db}_*'], ifGranted: ['set*'] };
      await eventually(scope).toMatchObject({
        anomalies: [{ kind: 'blocking', session: head.id, count: 3 }, { count: 1 }],
      });
      const found = await collect(scope);
      for (const at of [found.anomalies[0].since, found.anomalies[0].idleTransactionAt])
        expect(Math.abs(at - began)).toBeLessThan(600_000);
      expect(found.output).toContain('UPDATE lot SET note = ? WHERE id = ?');
      expect(JSON.stringify(found)).not.toMatch(/PRIVATE|set2/);
      const neighbours = [{ database: 'erp_02', claims: [] }];
      expect((await collect({ ...scope, excluded: ['set1'] }, 'watcher', { neighbours })).anomalies).toEqual(
        [],
      );
      for (const kind of ['blocking', 'slow'])
        expect(await collect({ kind }, 'blind')).toMatchObject({ gap: 'privilege' });
    });

    test('a table lock, and a reader that holds up ALTER TABLE, are named', async () => {
      await session('set1', 'CREATE TABLE stock (id int)');
      const locker = await session('set1', 'BEGIN', isPostgres ? 'LOCK stock' : 'LOCK TABLES stock WRITE');
      await waiter('set1', 'SELECT * FROM stock');
      const reader = await session('erp', 'BEGIN', 'SELECT * FROM lot');
      await waiter('erp', 'ALTER TABLE lot ADD extra int');
      await eventually().toMatchObject({ output: expect.stringContaining('ALTER') });
      await waiter('erp', 'SELECT * FROM lot');
      if (name === 'MariaDB') {
        await eventually().toMatchObject({ gap: 'holderHidden', anomalies: [{ kind: 'waiting', count: 2 }] });
        await session('', "INSTALL SONAME 'metadata_lock_info'");
      }
      await eventually({ databases: ['set1'] }).toMatchObject({
        anomalies: [
          { session: reader.id, count: 2, detail: expect.stringContaining('erp.lot') },
          { session: locker.id, count: 1 },
        ],
      });
    });

    test.skipIf(isPostgres)('a prepared XA transaction blocks without a session', async () => {
      const { client } = await session('set2', "XA START 'x'", update(2), "XA END 'x'", "XA PREPARE 'x'");
      await client.end();
      open.pop();
      await waiter('set2', update(2));
      const scope = { databases: ['set2'] };
      await eventually(scope).toMatchObject({
        anomalies: [{ kind: 'blocking', session: 0 }],
        output: expect.stringContaining('blocked by a prepared transaction'),
      });
      await session('', "XA ROLLBACK 'x'");
    });

    test('a running statement is listed without its values', async () => {
      const sleeper = await session('erp');
      const ended = Promise.allSettled([
        sleeper.client.query(`SELECT 'PRIVATE', ${isPostgres ? 'pg_' : ''}sleep(60)`),
      ]);
      await eventually({ kind: 'slow' }).toMatchObject({
        output: expect.stringMatching(/running.*SELECT \?, \w*sleep\(\?\)/),
      });
      await session('', isPostgres ? `SELECT pg_cancel_backend(${sleeper.id})` : `KILL QUERY ${sleeper.id}`);
      await ended;
    });
  });
