import { withMysqlTarget } from '@perennial/connectors/database/delivery/mysql/open';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import { stagingArea } from '@perennial/connectors/database/staging/area';
import {
  mariadbMissing,
  mariadbTitle,
  startMariadb,
  type TestMariadb,
} from '@perennial/connectors/testing/mariadb';
import { mysqlMissing, mysqlTitle, startMysql } from '@perennial/connectors/testing/mysql';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { aMariadb, aPostgres, type Database } from '../testing/target-world.ts';
import { deliveryRun } from './testing/delivery-run.ts';

let postgres: TestPostgres;
let server: TestMariadb;
let count = 0;
beforeAll(async () => {
  postgres = await startPostgres();
}, 90_000);
afterAll(() => postgres?.stop());

const least = 'SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, TRIGGER, CREATE TEMPORARY TABLES';
const saying = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));

const inStaging = async (no: string, sql: string) => {
  const area = stagingArea({ connection: 'built-in' }, async () => postgres.url, { tenant: 'test', no });
  const client = await openSession({ connectionString: await area.url(), name: 'test', schema: 'public' });
  return textRows(client, sql).finally(() => client.end());
};

const into = async (from: Database, script: string, privileges = least) => {
  const { sql, url } = await aMariadb(server, script);
  const { host, pathname } = new URL(url);
  const name = pathname.slice(1);
  for (const user of [`${name}@'%'`, `${name}@localhost`])
    await sql(`CREATE USER ${user} IDENTIFIED BY 'p4ss'; GRANT ${privileges} ON ${name}.* TO ${user}`);
  const target = `mysql://${name}:p4ss@${host}/${name}`;
  const run = async (mapping?: string, changes?: Partial<Plan>) => {
    const no = `M-${++count}`;
    return {
      no,
      ...(await deliveryRun(
        { no, kind: from.kind, source: from.url, target, staging: postgres.url },
        mapping,
        changes,
      )),
    };
  };
  return { sql, run, target };
};

const columns = `id bigint unsigned AUTO_INCREMENT PRIMARY KEY, flag tinyint(1), one bit(1) DEFAULT b'1', bits bit(10),
  state enum('新','it''s'), tags set('a','b'), big bigint unsigned, padded int(5) zerofill, ratio double, small float,
  fixed double(24,8), exact decimal(21,9), doc json, narrow varchar(20) CHARSET utf8mb3, chinese varchar(20) CHARSET gbk,
  note text, bytes blob, day date, clock time(3), made datetime(6), seen timestamp NULL, era year, twice int AS (flag * 2)`;
const written =
  'id, flag, one, bits, state, tags, big, padded, ratio, small, fixed, exact, doc, narrow, chinese, note, bytes, day, clock, made, seen, era';
const lots =
  'CREATE TABLE lot (code varchar(9) CHARSET utf8mb3, at datetime(3), item bigint unsigned, PRIMARY KEY (code, at), FOREIGN KEY (item) REFERENCES `tab Item` (id))';

const onEveryServer = (requireKeys: string): void => {
  it('delivers and undoes on a server that requires primary keys, also into an older table without one', async () => {
    const old = await aPostgres(
      postgres,
      "CREATE TABLE item (id int PRIMARY KEY); INSERT INTO item VALUES (1); CREATE TABLE note (said text); INSERT INTO note VALUES ('a')",
    );
    const { sql, run } = await into(
      old,
      'CREATE TABLE item (id int PRIMARY KEY); CREATE TABLE note (said text); CREATE TABLE sale (id int PRIMARY KEY, item_id int)',
    );
    const counts = () => sql('SELECT (SELECT count(*) FROM item), count(*) FROM note');
    await sql(`SET GLOBAL ${requireKeys} = ON`);
    onTestFinished(() => sql(`SET GLOBAL ${requireKeys} = OFF`));
    const one = await run();
    expect([await one.load(), await counts()]).toEqual([[], ['1|1']]);
    expect([await one.abort(), await counts()]).toEqual([[], ['0|0']]);
  });

  it('delivers every type with an unedited draft, proves it without staged rows, and undoes it', async () => {
    const old = await aMariadb(
      server,
      `CREATE TABLE \`tab Item\` (${columns}) AUTO_INCREMENT=500; ${lots}; CREATE TABLE log (line varchar(9));
       INSERT INTO \`tab Item\` (${written}) VALUES (7, 2, 0, 513, 'it''s', 'b,a', 18446744073709551615, 42, 1e-7, 1.2345678,
         1234567890.12, 1.5, '{"b": 1.50, "a": ["中"]}', '螺栓', '乗?', CONCAT('😀', CHAR(92, 78, 9, 10, 12, 39, 92 USING utf8mb4)), x'00ff5c',
         '2026-01-02', '10:00:00.5', '2026-01-02 03:04:00.12', '2026-01-02 03:04:05', 2026);
       INSERT INTO \`tab Item\` (id) VALUES (9); INSERT INTO log VALUES ('a'), ('a'), (''), (NULL);
       INSERT INTO lot VALUES ('a', '2026-01-01', 7), ('B', '2026-01-01 00:00:00.5', 9)`,
    );
    const { sql, run } = await into(
      old,
      `CREATE TABLE \`tab Item\` (${columns}, touched datetime NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
         never datetime NOT NULL DEFAULT '0000-00-00 00:00:00', FULLTEXT (note)); ${lots};
       CREATE TABLE log (line varchar(9), level int DEFAULT 3); INSERT INTO log VALUES ('a', 3);
       INSERT INTO \`tab Item\` (id, day, state, clock) VALUES (8, '0000-00-00', 'bad', '100:00:00')`,
    );
    const state = async () => [
      await sql('CHECKSUM TABLE log, lot'),
      await sql('SELECT * FROM `tab Item`'),
      await sql('SHOW CREATE TABLE `tab Item`'),
    ];
    const before = await state();
    const one = await run();
    expect(one.plan).toMatchObject({
      target: { kind: 'mysql' },
      loadOnly: true,
      staging: { connection: 'built-in' },
    });
    expect(await one.probe()).toEqual([]);
    expect(await one.rehearse()).toEqual([]);
    expect(await state()).toEqual(before);
    expect([...(await one.stage()), ...(await one.deliver())]).toEqual([]);
    await inStaging(one.no, 'ANALYZE "tab Item", lot');
    expect(await one.clear()).toEqual([]);
    expect(
      await inStaging(one.no, "SELECT FROM lot UNION SELECT FROM pg_stats WHERE schemaname = 'public'"),
    ).toEqual([]);
    const rows = `SELECT ${written}, HEX(bytes), HEX(chinese), small + 0e0 FROM \`tab Item\` WHERE id <> 8`;
    expect(await sql(rows)).toEqual(await old.sql(rows));
    expect(
      await sql(
        'SELECT ROUND(TIMESTAMPDIFF(MINUTE, UTC_TIMESTAMP(), touched) / 60) FROM `tab Item` WHERE id = 7',
      ),
    ).toEqual(['8']);
    expect(await sql('SHOW CREATE TABLE `tab Item`')).toEqual(saying('AUTO_INCREMENT=500'));
    expect(await one.prove()).toEqual([]);

    await sql('UPDATE `tab Item` SET exact = 1.6, touched = touched WHERE id = 7');
    await sql('ALTER TABLE `tab Item` AUTO_INCREMENT = 400');
    expect(await one.prove()).toEqual(
      saying('changed: 1, missing: 0 (keys: 7)', 'match no source row: 1', '400'),
    );
    expect(await one.abort()).toEqual(saying('users have changed 1'));
    await sql('UPDATE `tab Item` SET exact = 1.5, touched = touched WHERE id = 7');
    expect(await one.abort()).toEqual([]);
    expect(await one.deliver()).toEqual(saying('Nothing is delivered'));
    expect(await state()).toEqual(before);
    expect((await sql('SELECT content FROM perennial_removed_rows')).join()).toContain('螺栓');
  }, 120_000);

  it('names in the rehearsal what collides, is refused or is altered', async () => {
    const old = await aPostgres(
      postgres,
      `CREATE TABLE item (id int PRIMARY KEY, code varchar(9), name varchar(9));
       INSERT INTO item VALUES (2, 'KG', ''), (3, 'é1', ''), (4, 'E1 ', ''), (5, 'b', '😀'), (6, 'c', 'x ')`,
    );
    const { run } = await into(
      old,
      `CREATE TABLE item (id int PRIMARY KEY, code varchar(9) COLLATE utf8mb4_general_ci UNIQUE, name char(9) CHARSET gbk);
       INSERT INTO item VALUES (1, 'kg', '')`,
    );
    expect(await (await run()).rehearse()).toEqual(
      saying('"KG" and "kg"', '"E1 " and "é1"', 'refuses "😀" in row 5', '"x " as "x"'),
    );
  }, 120_000);
};

const customers = (name = 'customers', from = 'cust') => `
tables:
  - name: ${name}
    from: ${from}
    to: erp_party
    columns:
      - { to: id, value: { newId: [{ from: code }] } }
      - { to: name, value: { from: name } }
      - { to: land, value: { targetLookup: { table: country, by: [code], key: [{ constant: CN }], value: id } } }
  - name: ${name}-debts
    from: ${from}
    to: debt
    upsertKey: [owner]
    columns:
      - { to: owner, value: { idOf: { table: ${name}, key: [{ from: code }] } } }
      - { to: amount, value: { from: owed } }`;

const parties = async () => {
  const old = await aPostgres(
    postgres,
    `CREATE TABLE cust (code text PRIMARY KEY, name varchar(9), owed int); CREATE TABLE supp (LIKE cust INCLUDING ALL);
     CREATE TABLE again (LIKE cust INCLUDING ALL); INSERT INTO cust VALUES ('C1', 'one', 1), ('C2', 'two', 2), ('C3', 'three', 3);
     INSERT INTO again TABLE cust; INSERT INTO supp VALUES ('S1', 'steel', 9)`,
  );
  const erp = await into(
    old,
    `CREATE TABLE erp_party (id int AUTO_INCREMENT PRIMARY KEY, name varchar(9), land int); INSERT INTO erp_party VALUES (1, 'walk-in', 1);
     CREATE TABLE debt (id int AUTO_INCREMENT PRIMARY KEY, owner int NOT NULL UNIQUE, amount int);
     CREATE TABLE country (id int PRIMARY KEY, code char(2)); INSERT INTO country VALUES (86, 'CN');
     CREATE TABLE sale (party_id int); INSERT INTO sale VALUES (3)`,
  );
  const rows = () =>
    erp.sql('SELECT p.id, name, d.id, amount FROM erp_party p JOIN debt d ON d.owner = p.id ORDER BY 1');
  return { old, rows, ...erp };
};

const starting = (start: () => Promise<TestMariadb>): void => {
  beforeAll(async () => {
    server = await start();
    await aMariadb(server, "SET GLOBAL time_zone = '+08:00'");
  }, 120_000);
  afterAll(() => server?.stop());
};

describe.skipIf(mysqlMissing)(mysqlTitle('a delivery into MySQL'), () => {
  starting(startMysql);
  onEveryServer('sql_require_primary_key');
});

describe.skipIf(mariadbMissing)(mariadbTitle('a delivery into MariaDB'), { timeout: 120_000 }, () => {
  starting(startMariadb);
  onEveryServer('innodb_force_primary_key');

  it('replaces a load past a run that never delivered, keeps its ids, and restores it on an abort', async () => {
    const { old, sql, run, rows } = await parties();
    const first = await run(customers());
    expect(await first.load()).toEqual([]);
    const before = await rows();
    const second = await run(customers(), { replaces: first.no });
    expect(await second.clear()).toEqual([]);
    await old.sql(
      "UPDATE cust SET owed = 20 WHERE code = 'C2'; UPDATE cust SET code = 'C0', name = 'zero' WHERE code = 'C1'",
    );
    const third = await run(customers(), { replaces: second.no });
    await sql('INSERT INTO sale VALUES (4)');
    expect(await third.rehearse()).toEqual(saying('through sale.party_id'));
    expect(await third.load()).toEqual(saying('through sale.party_id'));
    await sql('DELETE FROM sale WHERE party_id = 4');
    expect([...(await third.deliver()), ...(await third.clear()), ...(await third.prove())]).toEqual([]);
    expect(await rows()).toEqual(['3|two|2|20', '4|three|3|3', '5|zero|4|1']);
    expect(third.measured.findLast(({ part }) => part === 'replaced')?.replaced).toContainEqual({
      table: 'debt',
      added: 1,
      changed: 1,
      removed: 1,
      unchanged: 1,
    });
    expect(await first.prove()).toEqual(saying(`${third.no} has replaced`));
    await sql("INSERT INTO erp_party VALUES (2, 'new', 1)");
    expect(await third.abort()).toEqual(saying('cannot be restored'));
    await sql('DELETE FROM erp_party WHERE id = 2');
    expect(await third.abort()).toEqual([]);
    expect(await rows()).toEqual(before);
  });

  it('finds a change around the signature, and reloads beside a later run', async () => {
    const { sql, run, rows } = await parties();
    const first = await run(customers());
    expect([...(await first.stage()), ...(await first.deliver())]).toEqual([]);
    await sql('UPDATE debt SET amount = 7 WHERE amount = 1');
    expect(await first.reconcile()).toEqual(saying('changed: 1'));
    expect(await first.checkTarget()).toEqual([expect.stringMatching(/debt.*changed: 1.*Revert/)]);
    await sql('UPDATE debt SET amount = 1 WHERE amount = 7');
    expect(await (await run(customers('suppliers', 'supp'))).load()).toEqual([]);
    expect(await first.checkTarget()).toEqual([]);
    const before = await rows();
    const second = await run(customers(), { replaces: first.no, existingRows: ['erp_party'] });
    expect((await second.validate()).join()).toMatch(/"debt" holds .* from another source/);
    second.plan.existingRows = ['erp_party', 'debt'];
    expect(await second.load()).toEqual([]);
    expect(await rows()).toEqual(before);
  });

  it('says that its staging database is gone, and a reload replaces its rows', async () => {
    const { run, rows } = await parties();
    const first = await run(customers());
    expect([...(await first.stage()), ...(await first.deliver())]).toEqual([]);
    const before = await rows();
    await inStaging(first.no, 'DROP SCHEMA mirror, perennial CASCADE');
    expect(await first.checkTarget()).toEqual(saying(`migrate reload ${first.no}`));
    expect(await first.prove()).toEqual(saying(`migrate reload ${first.no}`));
    expect(await (await run(customers(), { replaces: first.no })).load()).toEqual([]);
    expect(await rows()).toHaveLength(before.length);
  });

  it('never doubles rows, whatever the order of runs and the names in their plans', async () => {
    const { run, rows } = await parties();
    const [first, rival, late] = [await run(customers()), await run(customers()), await run(customers())];
    expect([...(await rival.stage()), ...(await first.load())]).toEqual([]);
    const [refusal] = saying(`${first.no} has already delivered`);
    expect(await late.stage()).toEqual([refusal]);
    expect(await rival.deliver()).toContainEqual(refusal);
    expect(await (await run(customers('suppliers', 'supp'))).load()).toEqual([]);
    expect(await (await run(customers('clients'))).validate()).toContainEqual(refusal);
    expect(await (await run(customers('clients', 'again'))).load()).toEqual([refusal]);
    expect(await rows()).toHaveLength(4);
  });

  it('resumes after the last committed batch, disconnects a lingering attempt, and checks foreign keys', async () => {
    const old = await aPostgres(
      postgres,
      'CREATE TABLE item (id int PRIMARY KEY, unit int); INSERT INTO item SELECT generate_series(1, 10500), 1',
    );
    const { sql, run, target } = await into(
      old,
      'CREATE TABLE unit (id int PRIMARY KEY); INSERT INTO unit VALUES (1); CREATE TABLE item (id int PRIMARY KEY, unit int, FOREIGN KEY (unit) REFERENCES unit (id))',
    );
    const one = await run();
    expect(await one.stage()).toEqual([]);
    await sql('DELETE FROM unit; INSERT INTO item VALUES (10400, NULL)');
    expect(await one.deliver()).toEqual(saying('"10400"'));
    expect(await sql('DELETE FROM item WHERE id = 10400; SELECT COUNT(*) FROM item')).toEqual(['10000']);
    await withMysqlTarget(
      one.plan.target,
      async () => target,
      async (lingering) => {
        await lingering.lock(`test/${one.no}/load`);
        expect(await one.deliver()).toEqual(saying('item.unit does not exist in unit'));
        await expect(lingering.count('item')).rejects.toThrow();
      },
    );
    await sql('INSERT INTO unit VALUES (1)');
    expect(await one.deliver()).toEqual([]);
    expect(await sql('SELECT COUNT(*) FROM item')).toEqual(['10500']);
  });

  it('names missing privileges, triggers, tables without transactions and unsupported settings', async () => {
    const tables = 'CREATE TABLE item (id int PRIMARY KEY, n int); CREATE TABLE note (id int PRIMARY KEY)';
    const old = await aPostgres(postgres, tables);
    const script = `${tables} ENGINE=MyISAM; CREATE TRIGGER noted AFTER INSERT ON item FOR EACH ROW INSERT INTO note VALUES (NEW.id);
      CREATE TRIGGER filled BEFORE INSERT ON item FOR EACH ROW SET NEW.n = IFNULL(NEW.n, 0)`;
    const { run } = await into(old, script);
    const one = await run();
    expect(await one.validate()).toEqual(saying('note (MyISAM)', 'item.noted'));
    expect(await one.validate('warning')).toEqual(
      expect.arrayContaining(saying('item.filled', 'must be stopped')),
    );
    await expect(
      (await run(undefined, { loadOnly: false, staging: undefined, largeObjects: true })).validate(),
    ).rejects.toMatchObject({
      details: { errors: saying('staging', 'largeObjects').map((message) => ({ message })) },
    });
    const blind = await (await into(old, tables, 'SELECT, INSERT, UPDATE, DELETE')).run();
    expect(await blind.validate()).toEqual(
      saying('GRANT CREATE TEMPORARY TABLES, CREATE, TRIGGER ON', 'it is unknown'),
    );
  });
});
