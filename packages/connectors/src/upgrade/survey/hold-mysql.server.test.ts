import { soak } from '@perennial/testkit/env';
import { createConnection } from 'mysql2/promise';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { heldSite } from '../../testing/held-site.ts';
import { mariadbMissing, startMariadb } from '../../testing/mariadb.ts';
import { mysqlMissing, startMysql } from '../../testing/mysql.ts';

const users = ['erp', 'plain', 'app', 'mes', 'wms', 'caller', 'staff', 'wild', 'edi', 'reader', 'neighbour'];
const lowerCase = '--lower-case-table-names=1';
const event = (name, rest = '') =>
  `CREATE DEFINER = erp EVENT ${name} ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' ${rest} DO DELETE FROM lot`;

for (const [name, isMissing, start, kill] of [
  ['MariaDB', mariadbMissing, startMariadb, 'CONNECTION ADMIN'],
  ['MySQL', mysqlMissing || !soak, startMysql, 'CONNECTION_ADMIN'],
  ['MySQL with lower-case names', mysqlMissing || !soak, () => startMysql([lowerCase]), 'CONNECTION_ADMIN'],
  [
    'MariaDB with lower-case names',
    mariadbMissing || !soak,
    () => startMariadb(['--skip-log-bin', lowerCase]),
    'CONNECTION ADMIN',
  ],
])
  describe.skipIf(isMissing)(name, { timeout: 180_000 }, () => {
    let server = {};
    let admin = {};
    const sql = async (text) => (await admin.query(text))[0];
    const url = (user, database = 'erp') => `mysql://${user}:s3cret@127.0.0.1:${server.port}/${database}`;
    const connect = async (user, database) => {
      const session = await createConnection({ allowPublicKeyRetrieval: true, uri: url(user, database) });
      session.on('error', () => session.destroy());
      onTestFinished(() => session.destroy());
      return session;
    };
    const as = async (user, text = 'INSERT INTO lot (id) VALUES (1)') => (await connect(user)).query(text);
    const siteOf = (user = 'erp') => {
      const site = heldSite('mysql', url(user), ['erp', 'erp_2'], 'mariadb --defaults-file=my.cnf');
      site.bash('echo "user = app" >my.cnf');
      return site;
    };
    const state = () =>
      sql(`${['schema', 'table', 'column'].map((of) => `SELECT * FROM information_schema.${of}_privileges ORDER BY 1, 3, 4, 5;`).join('')}
        SHOW GRANTS FOR caller; SELECT event_name, definer, status, sql_mode, character_set_client, collation_connection, starts, on_completion
        FROM information_schema.events ORDER BY 1`);
    beforeAll(async () => {
      server = await start();
      admin = await createConnection({
        allowPublicKeyRetrieval: true,
        uri: server.url(),
        multipleStatements: true,
      });
      await sql(`CREATE DATABASE erp; CREATE DATABASE erp_2; USE erp; CREATE USER ${users.map((user) => `${user} IDENTIFIED BY 's3cret'`)};
        CREATE TABLE lot (id int); CREATE TABLE old (id int); CREATE TABLE legacy.lot (id int);
        GRANT ALL ON erp.* TO erp WITH GRANT OPTION; GRANT ALL ON erp_2.* TO erp WITH GRANT OPTION;
        GRANT SELECT ON mysql.* TO erp; GRANT PROCESS, ${kill} ON *.* TO erp;
        GRANT ALL ON erp.* TO plain, app, mes; GRANT ALL ON erp_2.* TO plain; GRANT INSERT ON \`erp\\_2\`.* TO mes; GRANT ALL ON legacy.* TO mes, neighbour;
        GRANT SELECT, INSERT (id) ON lot TO wms; GRANT INSERT, INSERT (id) ON old TO wms; GRANT INSERT ON \`er%\`.* TO wild;
        GRANT INSERT ON erp.* TO edi; GRANT SELECT ON erp.* TO reader;
        CREATE DEFINER = erp PROCEDURE book() INSERT INTO lot VALUES (1); GRANT EXECUTE ON PROCEDURE book TO caller;
        CREATE ROLE clerk, team; GRANT INSERT ON erp.* TO clerk; GRANT clerk TO team; GRANT team TO staff;
        SET NAMES utf8; ${event('`日结 it``s`')}; ${event('off', 'DISABLE')}; ${event('erp_2.tick')}; ${event('legacy.theirs')}`);
    });
    afterAll(async () => {
      admin.destroy();
      await server.stop();
    });

    test('an event that is enabled again during the hold ends up disabled', async () => {
      const [site, before] = [siteOf(), await state()];
      const status = "SELECT status s FROM information_schema.events WHERE event_name = 'tick'";
      await sql(`SET GLOBAL event_scheduler = ON; CREATE EVENT erp_2.late ON SCHEDULE AT now() + INTERVAL 1 SECOND ON COMPLETION PRESERVE DO BEGIN
        DO GET_LOCK('late', 0); WHILE (${status}) = 'ENABLED' DO DO SLEEP(0.1); END WHILE; ALTER DEFINER = erp EVENT erp_2.tick ENABLE; END`);
      await expect
        .poll(() => sql("SELECT IS_FREE_LOCK('late') free"), { timeout: 30_000 })
        .toEqual([{ free: 0 }]);
      site.hold();
      expect(await sql(status)).toEqual([{ s: 'DISABLED' }]);
      site.release();
      await sql('DROP EVENT erp_2.late');
      expect(await state()).toEqual(before);
    });

    test('holds whom the survey names, after a kill too, and the script at the site gives everything back', async () => {
      const [site, before, open] = [siteOf(), await state(), await connect('mes')];
      const found = await site.survey();
      const writers = ['mes', 'wms', 'caller', 'staff'];
      expect(found).toEqual(
        expect.arrayContaining([
          ...writers.map((user) => `accounts ${user}`),
          'accounts wild serverWide',
          'accounts erp ownAccount',
          'sessions mes',
          'jobs tick',
        ]),
      );
      expect(site.killedHold).toThrow('exit null');
      const said = site.hold({ PERENNIAL_EXCLUDED_ACCOUNTS: 'ed*\nplain@%' });
      expect(said).toEqual(
        expect.arrayContaining([
          ...writers.map((user) => `held ${user}`),
          'held erp.日结 it`s',
          'held erp_2.tick',
          'ended mes',
          'unheld wild serverWide',
          'unheld app application',
          'unheld edi excluded',
        ]),
      );
      expect([...found, ...said].join()).not.toMatch(/reader|neighbour|theirs|unknown|noPrivilege/);
      await expect(open.query('SELECT 1')).rejects.toThrow();
      for (const user of ['mes', 'wms']) await expect(as(user)).rejects.toThrow('denied');
      await expect(as('caller', 'CALL book()')).rejects.toThrow('denied');
      for (const user of ['app', 'edi', 'erp']) await as(user);
      await as('mes', 'INSERT INTO legacy.lot SELECT id FROM lot');
      expect(
        await sql("SELECT event_name n FROM information_schema.events WHERE status = 'ENABLED'"),
      ).toEqual([{ n: 'theirs' }]);
      expect(site.bash('cat perennial-hold/s/*')).not.toContain('s3cret');
      const withoutWrites = await connect('mes');
      expect(() => site.bash('bash perennial-hold/s/release.sh')).toThrow('still held');
      site.bash('bash perennial-hold/s/release.sh', { MYSQL_PWD: 's3cret' });
      expect(await state()).toEqual(before);
      await expect(withoutWrites.query('SELECT 1')).rejects.toThrow();
      expect(site.release()).toEqual([]);
    });

    test.runIf(name === 'MySQL')(
      'a connected writer with SYSTEM_USER is named, and fails neither the hold nor its release',
      async () => {
        await sql('GRANT SYSTEM_USER ON *.* TO wms');
        onTestFinished(() => sql('REVOKE SYSTEM_USER ON *.* FROM wms'));
        const [site, session] = [siteOf(), await connect('wms')];
        expect(site.hold()).toEqual(expect.arrayContaining(['unheld wms noPrivilege', 'held mes']));
        site.release();
        expect((await session.query('SELECT 1 AS alive'))[0]).toEqual([{ alive: 1 }]);
      },
    );

    test('what the release dropped or enabled is as before after a late rollback', async () => {
      const [site, before] = [siteOf(), await state()];
      site.hold({ PERENNIAL_HOLD_PHASE: 'baseline' });
      await sql('DROP TABLE old; DROP EVENT erp_2.tick; ALTER DEFINER = erp EVENT off ENABLE');
      expect(site.release().sort()).toEqual([
        'gone erp_2.tick',
        'gone wms (Insert (id) ON erp.old)',
        'gone wms (Insert ON erp.old)',
      ]);
      site.hold();
      await sql(`CREATE TABLE old (id int); ${event('erp_2.tick', 'DISABLE')}`);
      site.hold({ PERENNIAL_HOLD_PHASE: 'restored' });
      site.release();
      expect(await state()).toEqual(before);
    });

    test('a late rollback keeps the event states that the customer has set since', async () => {
      const site = siteOf();
      const set = (off, tick) =>
        sql(`ALTER DEFINER = erp EVENT off ${off}; ALTER DEFINER = erp EVENT erp_2.tick ${tick}`);
      site.hold({ PERENNIAL_HOLD_PHASE: 'baseline' });
      site.release();
      await set('ENABLE', 'DISABLE');
      const before = await state();
      site.hold({ PERENNIAL_HOLD_PHASE: 'again' });
      site.hold({ PERENNIAL_HOLD_PHASE: 'restored' });
      site.release();
      expect(await state()).toEqual(before);
      await set('DISABLE', 'ENABLE');
    });

    test('spares whatever may be the application while its account is unknown, and a role that it shares', async () => {
      const site = siteOf();
      site.bash('rm my.cnf');
      await connect('mes');
      await sql('GRANT clerk TO app');
      expect(site.hold()).toEqual(
        expect.arrayContaining(['unheld app application', 'held mes', 'held edi', 'unheld staff sharedRole']),
      );
      site.release();
    });

    test.runIf(name.startsWith('MySQL'))(
      'holds an account that writes through a mandatory role',
      async () => {
        await sql(
          "CREATE ROLE everyone; GRANT INSERT ON erp.* TO everyone; SET GLOBAL mandatory_roles = '`everyone`@`%`'",
        );
        onTestFinished(() => sql("SET GLOBAL mandatory_roles = ''; DROP ROLE everyone"));
        const write = async () => {
          const session = await connect('reader');
          await session.query('SET ROLE ALL');
          await session.query('INSERT INTO lot (id) VALUES (1)');
        };
        const site = siteOf();
        // An account that cannot be held has the role too.
        expect(site.hold()).toContain('unheld reader sharedRole');
        site.release();
        await sql('ALTER USER wild ACCOUNT LOCK');
        expect(site.hold()).toContain('held reader');
        await expect(write()).rejects.toThrow('denied');
        site.release();
        await write();
      },
    );

    test('without the privileges, says what is not held', async () => {
      const site = siteOf('plain');
      expect(await site.survey()).toEqual(
        expect.arrayContaining(['unknown accounts', 'unknown sessions', 'jobs tick noPrivilege']),
      );
      expect(site.hold()).toEqual(
        expect.arrayContaining(['unheld * unknown', 'unheld erp_2.tick noPrivilege']),
      );
      expect(site.release()).toEqual([]);
    });

    test('a session that blocks a restore is named, and ended only if that is allowed', async () => {
      const [site, reader] = [siteOf(), await connect('reader')];
      const allowed = { PERENNIAL_END_SESSIONS: '1' };
      expect(site.blockers(allowed)).toEqual([]);
      await reader.query('BEGIN');
      await reader.query('SELECT * FROM lot');
      expect(() => siteOf('plain').blockers(allowed)).toThrow('lacks PROCESS');
      expect(site.blockers).toThrow('reader@');
      expect(site.blockers(allowed)).toEqual(['ended reader']);
      const again = await connect('reader');
      // InnoDB keeps this answer for the next 0.1 s, so its list lacks the transaction below.
      await sql('SELECT * FROM information_schema.innodb_trx');
      await again.query('BEGIN');
      await again.query('SELECT * FROM lot');
      expect(site.endTransactions(allowed)).toEqual(['ended reader']);
      const withoutDatabase = await connect('reader', '');
      await withoutDatabase.query('BEGIN');
      await withoutDatabase.query('SELECT * FROM erp.lot');
      expect(site.blockers(allowed)).toEqual(['ended reader']);
    });

    const backupLock =
      start === startMysql ? 'LOCK INSTANCE FOR BACKUP' : 'BACKUP STAGE START; BACKUP STAGE BLOCK_DDL';
    test.each([
      ['FLUSH TABLES WITH READ LOCK', /whole server/],
      ...(name.includes('lower') ? [] : [[backupLock, /whole server/]]),
      ['USE legacy; BEGIN; SELECT * FROM erp.lot', /Sessions: \d+\s+\w+@/],
    ])('no idle session is ended for %s', async (statements, message) => {
      const idle = await connect('reader');
      const holder = await createConnection({
        allowPublicKeyRetrieval: true,
        uri: server.url(),
        multipleStatements: true,
      });
      onTestFinished(() => holder.destroy());
      await holder.query(statements);
      expect(() => siteOf().blockers({ PERENNIAL_END_SESSIONS: '1' })).toThrow(message);
      expect((await idle.query('SELECT 1 AS alive'))[0]).toEqual([{ alive: 1 }]);
    });

    test('a prepared transaction is named, and left for its owner', async () => {
      const holder = await createConnection({
        allowPublicKeyRetrieval: true,
        uri: server.url(),
        multipleStatements: true,
      });
      await holder.query(
        "XA START 'mes-7'; INSERT INTO erp.lot VALUES (7); XA END 'mes-7'; XA PREPARE 'mes-7'",
      );
      await holder.end();
      onTestFinished(() => sql("XA ROLLBACK 'mes-7'"));
      expect(() => siteOf().blockers({ PERENNIAL_END_SESSIONS: '1' })).toThrow(
        /XA transactions are prepared: (mes-7|#\d+)/,
      );
    });
  });
