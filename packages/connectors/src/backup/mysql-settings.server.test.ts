/** Built-in backups on MySQL servers whose settings change every new session. */

import { testOlderSessions } from '@perennial/domain/delivery/site-data/older-steps';
import { builtInPrerequisites, builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { soak } from '@perennial/testkit/env';
import { createConnection } from 'mysql2/promise';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { readerFor } from '../probe/sql.ts';
import { GuardedSocket } from '../sql/guarded-socket.ts';
import { mariadbMissing, startMariadb } from '../testing/mariadb.ts';
import { startOtherMysql } from '../testing/mysql.ts';
import { createScriptSite } from '../testing/script-site.ts';

const data = { engine: 'mysql' };
const { backup, restoreCheck, snapshot } = builtInSteps(data);
const prerequisites = builtInPrerequisites(data);
const wide = Array.from({ length: 45 }, (_, i) => `c${i} varchar(50)`).join();

/** The oldest server gets the newest client, whose default collation it does not know. */
const withNewClient = async () => {
  const newest = await startOtherMysql('newestMysql');
  await newest.stop();
  return { ...(await startOtherMysql('oldestMysql')), bin: newest.bin };
};

const servers = [
  { name: 'MariaDB', start: startMariadb, isMissing: mariadbMissing },
  { name: 'MySQL 5.7', start: () => startOtherMysql('oldestMysql'), isMissing: !soak },
  { name: 'MySQL 5.7 with a new client', start: withNewClient, isMissing: !soak, setsDump: true },
  { name: 'MySQL 9.6', start: () => startOtherMysql('newestMysql'), isMissing: !soak, setsDump: true },
];

for (const { name, start, isMissing, setsDump } of servers)
  describe.skipIf(isMissing)(name, () => {
    let server = {};
    let admin = {};
    const url = () => `mysql://erp:pw@127.0.0.1:${server.port}/erp`;
    const sql = async (text) => (await admin.query(text))[0];
    const bytes = () =>
      sql(
        'SELECT id, hex(name), hex(old), unix_timestamp(at) FROM customer; SHOW TABLES; SELECT hex(c1) FROM wide',
      );
    const aSite = async () => {
      const site = await createScriptSite({
        DATABASE_URL: url(),
        ...(server.bin && { PATH: `${server.bin}:/usr/bin:/bin` }),
      });
      onTestFinished(site.remove);
      return site;
    };

    beforeAll(async () => {
      server = await start();
      admin = await createConnection({
        allowPublicKeyRetrieval: true,
        uri: server.url(),
        multipleStatements: true,
        charset: 'utf8mb4',
      });
      await sql(
        "CREATE USER erp IDENTIFIED BY 'pw'; GRANT ALL ON erp.* TO erp; GRANT ALL ON erp_perennial.* TO erp",
      );
    }, 600_000);
    afterAll(async () => {
      admin.destroy();
      await server.stop();
    });
    beforeEach(() =>
      sql(`SET GLOBAL init_connect = '', GLOBAL autocommit = 1, GLOBAL sql_mode = DEFAULT, SESSION innodb_strict_mode = 0;
      DROP DATABASE IF EXISTS erp; CREATE DATABASE erp CHARSET utf8mb4; USE erp;
      CREATE TABLE customer (id serial, name varchar(20), old varchar(20) CHARSET gbk, at timestamp NULL);
      INSERT INTO customer VALUES (1, '客户😀𠮷', '批次', '2025-10-26 02:30:00'), (2, 'a\\\\b', 0xaaa1, NULL);
      CREATE TABLE wide (id serial, ${name === 'MariaDB' ? wide : 'c1 text'}); INSERT INTO wide (c1) VALUES ('𠮷')`),
    );

    test.each([
      "init_connect = 'SET NAMES utf8'",
      "init_connect = 'SET NAMES utf8mb4'",
      'autocommit = 0',
      `init_connect = "SET NAMES gbk, autocommit = 0, time_zone = '+08:00', sql_mode = 'ANSI,NO_BACKSLASH_ESCAPES,TRADITIONAL'"`,
    ])('every byte returns with %s', { timeout: 120_000 }, async (setting) => {
      const site = await aSite();
      await sql(`SET GLOBAL ${setting}`);
      // JSON takes the other way of dumping rows.
      for (const more of [
        'DO 1',
        `CREATE TABLE doc (v json, f float); INSERT INTO doc VALUES ('{"n": "客户😀"}', 1)`,
      ]) {
        await sql(more);
        const before = await bytes();
        await site.must(`${prerequisites}\n(${backup.run})\n${snapshot.run}`);
        expect(await site.must(restoreCheck.run)).toContain('It also holds the same bytes as erp.');
        await sql("UPDATE customer SET name = '', old = ''; INSERT INTO wide () VALUES ()");
        await site.must(snapshot.undo, { PERENNIAL_KEEP_COUNTERS: '1' });
        expect(await bytes()).toEqual(before);
      }
      expect(await sql("SELECT json_unquote(json_extract(v, '$.n')) AS n FROM doc")).toEqual([
        { n: '客户😀' },
      ]);
      const reader = await readerFor(url())(url(), new GuardedSocket({ trusted: true, allow: [] }), 30_000);
      expect(await reader.runOwn('SELECT name FROM customer WHERE id = 1').finally(reader.close)).toEqual([
        ['客户😀𠮷'],
      ]);
    });

    test('a dump that always loses the same characters fails its test, but later writes do not', async () => {
      const site = await aSite();
      await site.must(backup.run);
      await sql("UPDATE customer SET name = 'new' WHERE id = 2");
      expect(await site.must(restoreCheck.run)).toMatch(/written since the backup: `customer`$/m);
      const lossy = (script) => script.replace('--tz-utc "$@"', () => '--tz-utc "$@" | sed s/😀/?/');
      await site.must(lossy(backup.run));
      await expect(site.must(lossy(restoreCheck.run))).rejects.toThrow(
        /does not hold the bytes of these tables: `customer`$/,
      );
    });

    test('a prepared transaction stops the pre-flight', async () => {
      const site = await aSite();
      const holder = await createConnection({
        allowPublicKeyRetrieval: true,
        uri: server.url(),
        multipleStatements: true,
      });
      await holder.query(
        "XA START 'mes-7'; INSERT INTO erp.wide () VALUES (); XA END 'mes-7'; XA PREPARE 'mes-7'",
      );
      await holder.end();
      await sql('GRANT PROCESS ON *.* TO erp');
      onTestFinished(() => sql("XA ROLLBACK 'mes-7'; REVOKE PROCESS ON *.* FROM erp"));
      await expect(site.must(prerequisites)).rejects.toThrow(
        /prepared XA transactions would block a restore: (mes-7|#)/,
      );
    });

    test('a backup that must lock its tables does not wait for an open write transaction', async () => {
      const site = await aSite();
      await sql('CREATE TABLE log (id int) ENGINE = MyISAM; BEGIN; INSERT INTO wide () VALUES ()');
      onTestFinished(() => sql('ROLLBACK'));
      await expect(site.must(backup.run)).rejects.toThrow('End long write transactions');
      await sql('ROLLBACK');
      await site.must(backup.run);
      expect(await site.must(restoreCheck.run)).toContain('It also holds the same bytes as erp.');
    });

    test.runIf(name === 'MySQL 9.6')(
      'a definer with SYSTEM_USER stops the pre-flight until that is granted',
      async () => {
        const site = await aSite();
        await sql(`CREATE USER dba; GRANT SYSTEM_USER ON *.* TO dba; GRANT SUPER, SET_ANY_DEFINER ON *.* TO erp;
        CREATE DEFINER = dba TRIGGER named BEFORE INSERT ON customer FOR EACH ROW SET NEW.name = trim(NEW.name)`);
        onTestFinished(() => sql('REVOKE SUPER, SET_ANY_DEFINER, SYSTEM_USER ON *.* FROM erp'));
        await expect(site.must(prerequisites)).rejects.toThrow('GRANT SYSTEM_USER');
        await sql('GRANT SYSTEM_USER ON *.* TO erp');
        await site.must(prerequisites);
      },
    );

    test('ssl-mode means what it does to MySQL', async () => {
      const site = await aSite();
      const using = (mode) => site.must(prerequisites, { DATABASE_URL: `${url()}?ssl-mode=${mode}` });
      const [{ Value: key }] = await sql("SHOW VARIABLES LIKE 'ssl_key'");
      // The server has a self-signed certificate, or none.
      if (key) await using('required');
      else await expect(using('required')).rejects.toThrow(/TLS|SSL/);
      await expect(using('VERIFY_IDENTITY')).rejects.toThrow(/TLS|SSL/);
      await using('disabled');
    });

    test('a session that does not take its settings stops the step', async () => {
      const site = await aSite();
      const ignoring = backup.run.replace("time_zone = '+00:00', autocommit = 1", 'autocommit = 0');
      await expect(site.must(ignoring)).rejects.toThrow('did not take its settings');
    });

    test.skipIf(setsDump)(
      'a server that mysqldump cannot read exactly is refused, with the remedy',
      async () => {
        const site = await aSite();
        await sql("SET GLOBAL init_connect = 'SET sql_select_limit = 1'");
        await expect(site.must(prerequisites)).rejects.toThrow(/cannot save erp exactly. Remove/);
        await sql("SET GLOBAL init_connect = 'SET NAMES latin1'");
        await site.must(prerequisites);
        await sql('CREATE TABLE 批次 (id int)');
        await expect(site.must(prerequisites)).rejects.toThrow(/cannot save erp exactly. Remove/);
      },
    );

    test('the scripts and copies of an earlier release are reported only where they lose characters', async () => {
      const site = await aSite();
      await site.must(`(${backup.run})\n${snapshot.run}\nrm "$home/$name/session"`);
      const reported = async () => [
        await site.must(testOlderSessions),
        (await site.must(prerequisites)).match(/WARNING.*/)?.[0],
      ];
      if (!name.includes('new client')) expect(await reported()).toEqual(['exact', undefined]);
      await sql("SET GLOBAL init_connect = 'SET NAMES utf8'");
      expect(await reported()).toEqual(['lossy', expect.stringMatching(/characters: \S+U-1\/snapshot-1$/)]);
    });
  });
