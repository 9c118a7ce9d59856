/** Built-in backups of several databases, and of the values that a dump tends to change. */

import { builtInPrerequisites, builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { soak } from '@perennial/testkit/env';
import { createConnection } from 'mysql2/promise';
import { expect, onTestFinished, test } from 'vitest';
import { startErpDatabase } from '../testing/erp-databases.ts';
import { mariadbMissing, startMariadb } from '../testing/mariadb.ts';
import { mysqlMissing, startMysql } from '../testing/mysql.ts';
import { systemPostgres } from '../testing/postgres.ts';
import { createScriptSite } from '../testing/script-site.ts';

const timeout = 180_000;
const late = { PERENNIAL_KEEP_COUNTERS: '1' };
const allBytes = `0x${Buffer.from(Array.from({ length: 256 }, (_, i) => i)).toString('hex')}`;
const values = {
  'float': ['123456.75', '1234567', '3.402823466e38', '1e-45', '-0e0'],
  'float(12,2)': ['123456.78'],
  'double': ['0.1e0 + 0.2e0', '5e-324', '1.7976931348623157e308'],
  'decimal(65,30)': ['-12345678901234567890.123456789012345678901234567891'],
  'bigint zerofill': ['~0', '7'],
  'bit(64)': ['~0', '0', '39'],
  "enum('', '2', '1')": ["'invalid'", "''", "'1'"],
  "set('b', 'a')": ["'a,b'", "''"],
  'date': ["'0000-00-00'", "'2025-02-31'"],
  'timestamp(6)': ['0', "'2025-10-26 02:30:00.000001'"],
  'time(3)': ["'-838:59:58.999'"],
  'year': ['0', '2000'],
  'text CHARSET utf8mb4': [String.raw`'😀\\''"\r\n\t\0;'`, "'NULL'", "''", "'#rows'"],
  'text CHARSET gbk': ['0xd55caaa1', "'批次'"],
  'text CHARSET utf16': ["'批次'''"],
  'char(3) CHARSET latin1': ['0x81e927'],
  'longblob': [allBytes, '0xe45ce427f0', `REPEAT(${allBytes}, 6000)`],
  'geometry': ['POINT(0.1, 1e-9)'],
  'json': [
    String.raw`JSON_OBJECT('p', 1.10, 'it''s', JSON_ARRAY('a"\\ {,}\n', 1.5e0, -3, true, null, 12345678901234567890.12, JSON_OBJECT()))`,
    'JSON_ARRAY(0.9999999999999999e0, 1.2345678901234567e-200, 92233.72036854776e0)',
    `'{"a": 1.0}'`,
  ],
};
const typeTables = Object.entries(values).map(
  ([type, all], i) =>
    `CREATE TABLE t${i} (v ${type} NULL); INSERT INTO t${i} VALUES (NULL), (${all.join('), (')});`,
);

const servers = [
  { name: 'MariaDB', start: startMariadb, isMissing: mariadbMissing },
  { name: 'MySQL', start: startMysql, isMissing: mysqlMissing || !soak, isMysql: true },
];

test.for(servers)(
  'restores two databases of $name exactly',
  { timeout },
  async ({ start, isMissing, isMysql }, { skip }) => {
    skip(isMissing);
    const server = await start();
    onTestFinished(server.stop);
    const admin = await createConnection({
      allowPublicKeyRetrieval: true,
      uri: server.url(),
      multipleStatements: true,
      rowsAsArray: true,
      dateStrings: true,
      jsonStrings: true,
      supportBigNumbers: true,
    });
    onTestFinished(() => admin.end());
    await admin.query(`CREATE DATABASE erp; CREATE DATABASE \`账套 2\`; CREATE USER erp IDENTIFIED BY 'pw';
    GRANT ALL ON erp.* TO erp; GRANT ALL ON erp_perennial.* TO erp; GRANT ALL ON \`账套 2\`.* TO erp;
    SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'; USE erp; ${typeTables.join('')}
    CREATE TABLE lot (id serial, \`it's "a\\b\` float /*!80023 INVISIBLE */ /*M! INVISIBLE */ DEFAULT 1, n int, twice int AS (2 * n) STORED, gone int);
    INSERT INTO lot (id, \`it's "a\\b\`, n) VALUES (0, 1234567, 1), (1, 2, 2);
    CREATE TABLE \`账套 2\`.book (id serial) ${isMysql ? '' : 'ENGINE MyISAM'}; INSERT INTO \`账套 2\`.book VALUES (1);
    CREATE DEFINER = erp VIEW \`账套 2\`.books AS SELECT id FROM \`账套 2\`.book JOIN lot USING (id);
    CREATE DEFINER = erp VIEW across AS SELECT id FROM \`账套 2\`.books;
    CREATE DEFINER = erp VIEW stale AS SELECT l.gone FROM lot l; ALTER TABLE lot DROP gone`);
    if (!isMysql)
      await admin.query(`CREATE SEQUENCE numbers NOCACHE; DO NEXTVAL(numbers);
      CREATE TABLE versioned (id uuid, ip inet6) WITH SYSTEM VERSIONING; INSERT INTO versioned VALUES (uuid(), '::1'); UPDATE versioned SET ip = '::2';
      CREATE TABLE period (n int, s timestamp(6) AS ROW START, e timestamp(6) AS ROW END, PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING;
      INSERT INTO period (n) VALUES (1); DELETE FROM period`);
    const queries = [
      ...Object.keys(values).map(
        (type, i) =>
          `SELECT ${/text|char|blob/.test(type) ? 'sha2(v, 256)' : 'v'}${/enum/.test(type) ? ' + 0' : ''} FROM t${i}`,
      ),
      'SELECT *, `it\'s "a\\b` FROM lot',
      'SELECT * FROM across',
      'SHOW CREATE TABLE lot',
      "SELECT table_name FROM information_schema.tables WHERE table_schema = 'erp' ORDER BY 1",
      "SELECT view_definition FROM information_schema.views WHERE table_schema = 'erp' ORDER BY table_name",
      ...(isMysql
        ? []
        : [
            'SELECT * FROM numbers',
            'SELECT *, row_start, row_end FROM versioned FOR SYSTEM_TIME ALL',
            'SELECT * FROM period FOR SYSTEM_TIME ALL',
          ]),
    ];
    // Prepared statements return numbers in binary form.
    const read = async (query) => (await admin.execute(query))[0];
    const state = () => Promise.all(queries.map(read));
    const site = await createScriptSite({
      DATABASE_URL: `mysql://erp:pw@127.0.0.1:${server.port}/erp`,
      PERENNIAL_DATABASES: 'erp\n账套 2',
    });
    onTestFinished(site.remove);
    const data = { engine: 'mysql' };
    const { backup, restoreCheck, snapshot } = builtInSteps(data);
    const before = await state();

    // The test kit has no client of MySQL's, so MariaDB's poses as one. Only a MySQL server must get it.
    await site.must(`mkdir bin; for tool in mysql mysqldump; do
      printf '#!/bin/sh\\n[ "$1" != --version ] || exec echo MySQL\\nexec %s "$@"' $(command -v $tool) >bin/$tool; done; chmod +x bin/*`);
    expect(await site.must(builtInPrerequisites(data))).toContain('The view stale is broken');
    await site.must(backup.run);
    await site.must(snapshot.run);
    await admin.query('INSERT INTO lot (n) VALUES (3)');
    expect(await site.must(restoreCheck.run)).toContain('账套 2 equals its backup in all 1 tables');
    const narrow = (copy, edit) =>
      site.must(`cd perennial-backups/*/*/${copy}; sed -i '${edit}' database.sql
      sums=$(sha256sum $(cut -c67- SHA256SUMS)); echo "$sums" >SHA256SUMS`);
    await narrow('backup-1', 's/^  .v. double /v float /');
    await expect(site.must(restoreCheck.run)).rejects.toThrow(
      /differs from its backup in these tables: `t2`$/,
    );

    await admin.query('DROP DATABASE `账套 2`; REVOKE DROP ON `账套 2`.* FROM erp');
    await expect(site.must(snapshot.undo)).rejects.toThrow('lacks DROP');
    expect(await read('SELECT count(*) FROM lot')).toEqual([[3]]);
    await admin.query('GRANT ALL ON `账套 2`.* TO erp');
    expect(await site.must(backup.run, { PERENNIAL_SAFETY_COPY: '1' })).toContain('账套 2 does not exist');
    expect(await site.must(snapshot.undo)).not.toContain('WARNING');
    expect(await state()).toEqual(before);

    await admin.query('INSERT INTO lot (id) VALUES (92) /*M! , (SETVAL(numbers, 50)) */');
    const killed = 'sed() { [[ $* != *database.sql ]] || kill -KILL 0; command sed "$@"; }';
    expect((await site.run(`${killed}\n${snapshot.undo}`, late)).code).toBeNull();
    await site.must(snapshot.undo, late);
    await admin.query('INSERT INTO lot (n) VALUES (4)');
    expect(await read('SELECT id FROM lot ORDER BY id')).toEqual([[0], [1], [93]]);
    if (!isMysql) expect(await read('SELECT NEXTVAL(numbers)')).toEqual([[51]]);

    await admin.query('SET GLOBAL max_allowed_packet = 1048576');
    await expect(site.must(backup.run)).rejects.toThrow(/Cannot read `t16`.*max_allowed_packet/);

    // What is left is dumped by mysqldump.
    const plain = Object.keys(values).map((type) => /int|decimal|date|time|text|char|blob/.test(type));
    await admin.query(`SET GLOBAL max_allowed_packet = DEFAULT; DROP VIEW across, stale; CREATE TABLE 批次 (名 text); INSERT INTO 批次 VALUES ('a),(b'), ('c');
      DROP TABLE IF EXISTS lot, numbers, versioned, period, ${plain.flatMap((is, i) => (is ? [] : `t${i}`))}`);
    const alone = { PERENNIAL_DATABASES: 'erp', PERENNIAL_ATTEMPT: '2' };
    await site.must(
      `${backup.run}; test ! -e "$home/$name/queries"; cp "$home"/{backup,snapshot}.latest`,
      alone,
    );
    expect(await site.must(restoreCheck.run, alone)).toContain('in all 11 tables');
    await site.must(snapshot.undo, alone);
    expect(await Promise.all(queries.filter((_, i) => plain[i]).map(read))).toEqual(
      before.filter((_, i) => plain[i]),
    );
    await narrow('backup-2', 's/decimal(65,30)/decimal(65,2)/');
    await expect(site.must(restoreCheck.run, alone)).rejects.toThrow(/these tables: `t3`$/);
  },
);

test.skipIf(!systemPostgres)('restores two PostgreSQL databases together', { timeout }, async () => {
  const database = await startErpDatabase.postgresql();
  const site = await createScriptSite({ DATABASE_URL: database.url, PERENNIAL_DATABASES: 'erp\nSet 2' });
  onTestFinished(() => Promise.all([database.stop(), site.remove()]));
  const second = (sql) => database.sql(`\\c "Set 2"\nSET ROLE erp; SET extra_float_digits = 1; ${sql}`);
  database.sql('CREATE DATABASE "Set 2" OWNER erp; SET ROLE erp; CREATE TABLE "批 次" ()');
  second(`CREATE TABLE book (id serial); CREATE TABLE child (note text) INHERITS (book); ALTER TABLE book ADD v real;
    INSERT INTO child (note, v) VALUES (E'\\\\T\\n', 123456.75); ALTER DATABASE "Set 2" SET extra_float_digits = -3`);
  second(`CREATE TABLE note AS SELECT '客户😀' AS name; ALTER DATABASE "Set 2" SET client_encoding = GBK`);
  const data = { engine: 'postgresql' };
  const { backup, restoreCheck, snapshot } = builtInSteps(data);
  const before = database.state();
  for (const script of [builtInPrerequisites(data), backup.run, snapshot.run]) await site.must(script);
  database.sql('DELETE FROM lot');
  expect(await site.must(restoreCheck.run)).toContain('Set 2 equals its backup in all 3 tables');
  const afterSecondLoad = (command) =>
    `pg_restore() { command pg_restore "$@"; [[ $* != *' -j '*db-1* ]] || ${command}; }\n`;
  await expect(
    site.must(afterSecondLoad(`psql -c 'UPDATE child SET v = 123457' 'Set 2_perennial'`) + restoreCheck.run),
  ).rejects.toThrow(/these tables: public.child$/);
  await expect(site.must(afterSecondLoad('false') + snapshot.undo)).rejects.toThrow('could not be restored');
  expect(database.sql('SELECT count(*) FROM lot')).toBe('0');

  database.sql('DROP DATABASE "Set 2"');
  expect(await site.must(backup.run, { PERENNIAL_SAFETY_COPY: '1' })).toContain('Set 2 does not exist');
  await site.must(snapshot.undo);
  expect([database.state(), second('SELECT v FROM book')]).toEqual([before, '123456.75']);

  second("SELECT setval('book_id_seq', 92)");
  database.sql("SELECT setval('lot_id_seq', 1)");
  await site.must(snapshot.undo, late);
  expect([database.state(), second("SELECT nextval('book_id_seq')")]).toEqual([before, '93']);

  await expect(site.must(backup.run, { PERENNIAL_DATABASES: 'Set 2' })).rejects.toThrow(
    'connection reaches erp',
  );
  await expect(site.must(backup.run, { PERENNIAL_DATABASES: 'erp\nerp_perennial' })).rejects.toThrow(
    'Exclude that database',
  );
});
