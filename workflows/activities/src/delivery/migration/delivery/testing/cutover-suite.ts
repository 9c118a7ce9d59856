/** A cutover into MySQL, step by step. The oracle is plain SQL on both databases. */
import type { TestMariadb } from '@perennial/connectors/testing/mariadb';
import { expect, test } from 'vitest';
import { items, lines, someItems, someLines } from './cutover-schema.ts';
import {
  backOut,
  beforeFlip,
  checks,
  cutoverWorld,
  ledger,
  leftIn,
  refused,
  saying,
  sessionOf,
} from './cutover-world.ts';

export const cutoverSuite = (start: () => Promise<TestMariadb>): void => {
  const { between, loseStaging, oldPostgres, runBetween } = cutoverWorld(start);

  test('follows the source, switches, follows the users, and rolls back', async () => {
    const t = await between(
      `${items}; ${someItems}; ${lines('')}; ${someLines}`,
      `${items}; ${lines('')}; CREATE TABLE setting (name text) ENGINE=MyISAM`,
    );
    expect(await t.run.validate()).toEqual([]);
    await t.load();
    for (const sql of [
      "INSERT INTO item (code) VALUES ('x')",
      'DELETE FROM lot',
      "INSERT INTO setting VALUES ('x')",
    ])
      await expect(t.fresh.sql(sql)).rejects.toThrow(refused);
    // Two rows exchange a unique value, a key changes only its case, and the highest number is deleted.
    await t.old.sql(`UPDATE item SET code = 'x' WHERE id = 1; UPDATE item SET code = 'a' WHERE id = 2; UPDATE item SET code = 'B' WHERE id = 1;
      DELETE FROM lot WHERE id = 4; INSERT INTO item (code, name) VALUES ('d', 'tab\\t''\\\\'), ('e', NULL); DELETE FROM item WHERE code = 'e'`);
    await t.pass('applyDelta');
    await t.expectEqual('item', 'line', 'lot');
    expect(await t.run.prove()).toEqual([]);
    await t.old.sql("UPDATE item SET name = 'last' WHERE id = 3");
    await t.cutOver();
    await t.pass('stopDelta');
    await t.expectEqual('item', 'line', 'lot');
    expect(await t.side()).toEqual(['target']);
    await expect(t.old.sql('DELETE FROM lot')).rejects.toThrow(refused);

    expect(await t.fresh.sql("INSERT INTO item (code) VALUES ('f'); SELECT LAST_INSERT_ID()")).toEqual(['6']);
    await t.fresh.sql(
      "UPDATE item SET name = '新' WHERE id = 1; DELETE FROM lot WHERE id = 1; INSERT INTO setting VALUES ('x')",
    );
    expect(await t.run.prove({ ended: false })).toEqual([]);
    await t.pass('applyReverse');
    await t.expectEqual('item', 'lot');
    expect(await t.run.prove({ ended: false })).toEqual([]);
    await t.fresh.sql(
      "INSERT INTO item (code) VALUES ('g'), ('h'); INSERT INTO line VALUES (5, 7); DELETE FROM item WHERE code = 'h'",
    );
    await t.rollBack('(1): setting.');
    await t.expectEqual('item', 'line', 'lot');
    expect(await t.side()).toEqual(['source']);
    expect(await t.run.prove({ ended: true })).toEqual([]);
    await expect(t.fresh.sql('DELETE FROM lot')).rejects.toThrow(refused);
    expect([await leftIn(t.old), await leftIn(t.fresh)]).toEqual([[], [...ledger, 'perennial_frozen']]);
    const [next] = await t.old.sql("INSERT INTO item (code) VALUES ('i'); SELECT LAST_INSERT_ID()");
    expect(Number(next)).toBeGreaterThan(8);

    const second = await t.another({ replaces: t.run.no });
    expect([
      ...(await second.validate()),
      ...(await second.probe()),
      ...(await second.copy()),
      ...(await second.steps(checks)),
    ]).toEqual([]);
    await t.expectEqual('item', 'line', 'lot');
  });

  test('a closed run leaves only its ledger, and its proof tells users’ writes from others', async () => {
    const old = await oldPostgres(
      `CREATE TABLE item (id serial PRIMARY KEY, code varchar(9) NOT NULL, name varchar(20)); ${someItems}; CREATE TABLE note (id int PRIMARY KEY); INSERT INTO note VALUES (1)`,
    );
    const t = await between(old, `${items}; CREATE TABLE note (id int PRIMARY KEY)`);
    await t.goLive();
    await t.fresh.sql(
      "UPDATE item SET name = 'user' WHERE id = 1; SET @perennial_writes = 1; DELETE FROM note",
    );
    expect(await t.run.prove({ ended: false })).toEqual(saying('note in MySQL differs'));
    await t.pass('closeReverse stopReverse clearStaging');
    await t.expectEqual('item');
    expect(await leftIn(t.fresh)).toEqual(ledger);
    await t.fresh.sql("UPDATE item SET name = 'later' WHERE id = 2");
    expect(await t.run.prove({ ended: true })).toEqual(
      saying('Rows of note that had changed without a captured write'),
    );
    await old.sql("DROP FUNCTION perennial_frozen() CASCADE; UPDATE item SET name = 'wrong' WHERE id = 3");
    expect(await t.run.prove({ ended: true })).toContainEqual(
      expect.stringContaining('without a matching source row: 1'),
    );
    expect(await (await t.another()).validate()).toContainEqual(
      expect.stringContaining('has put this database in service'),
    );
  });

  test('keys of any type and spelling are followed both ways', async () => {
    const tables = `CREATE TABLE unit (code varchar(9) PRIMARY KEY, name text); CREATE TABLE stock (id int PRIMARY KEY, unit varchar(9), FOREIGN KEY (unit) REFERENCES unit (code));
      CREATE TABLE tick (at timestamp(3) NOT NULL DEFAULT '2020-01-01', made datetime(6), tag varbinary(4), amount decimal(9,2), doc json, PRIMARY KEY (at, made, tag))`;
    const tick = (second: number) =>
      `INSERT INTO tick VALUES ('2026-01-01 08:00:0${second}.5', '2026-01-01 00:00:00.25', x'00ff', 1.5, '{"a": ${second}}')`;
    const t = await between(
      `${tables}; INSERT INTO unit VALUES ('kg', 'a'), ('箱\\t', 'b'); ${tick(1)}; ${tick(2)}`,
      tables,
    );
    await t.load();
    await t.old.sql(
      `UPDATE unit SET code = 'KG' WHERE code = 'kg'; UPDATE tick SET amount = 2; ${tick(3)}; DELETE FROM tick WHERE SECOND(at) = 1`,
    );
    await t.cutOver();
    await t.expectEqual('unit', 'tick');
    await t.fresh.sql(`SET time_zone = '+08:00'; UPDATE unit SET code = 'Kg' WHERE code = 'kg'; UPDATE unit SET name = 'c'; INSERT INTO stock VALUES (1, 'KG');
      UPDATE tick SET amount = 3 WHERE SECOND(at) = 3; ${tick(4)}; DELETE FROM tick WHERE SECOND(at) = 2`);
    await t.pass('applyReverse');
    await t.expectEqual('unit', 'stock', 'tick');
    expect(await t.run.prove({ ended: false })).toEqual([]);
  });

  test('a row that collides under the collation stops the round, and replaces no other', async () => {
    const unit = (collation: string) =>
      `CREATE TABLE unit (code varchar(9) COLLATE ${collation} PRIMARY KEY)`;
    const t = await between(
      `${unit('utf8mb4_bin')}; INSERT INTO unit VALUES ('kg')`,
      unit('utf8mb4_general_ci'),
    );
    await t.load();
    await t.old.sql("INSERT INTO unit VALUES ('KG')");
    expect(await t.run.steps('applyDelta')).toEqual(saying('"KG" and "kg" are the same key'));
    expect(await t.fresh.sql('SELECT * FROM unit')).toEqual(['kg']);
    await t.old.sql("UPDATE unit SET code = 'g' WHERE code = 'KG'");
    await t.pass('applyDelta deliver');
    await t.expectEqual('unit');
  });

  test('an interrupted delivery continues after the source has changed', async () => {
    const table = (collation: string) =>
      `CREATE TABLE item (id int PRIMARY KEY, code varchar(9) COLLATE ${collation} UNIQUE)`;
    const rows = Array.from({ length: 10_500 }, (_, i) => `(${2 * i}, 'c${i}')`);
    const t = await between(
      `${table('utf8mb4_bin')}; INSERT INTO item VALUES ${rows}, (30000, 'C7')`,
      table('utf8mb4_general_ci'),
    );
    expect(await t.run.copy()).toEqual([]);
    expect(await t.run.steps('deliver')).toEqual(saying('same key'));
    expect(await t.fresh.sql('SELECT COUNT(*) FROM item')).toEqual(['10000']);
    await t.old.sql(
      "DELETE FROM item WHERE id IN (2, 4); UPDATE item SET code = 'moved' WHERE code = 'c7'; INSERT INTO item VALUES (1, 'early'), (30001, 'late')",
    );
    await t.pass(checks);
    await t.expectEqual('item');
    await t.pass('stopDelta discardLoad');
    expect([await t.fresh.sql('SELECT COUNT(*) FROM item'), await leftIn(t.fresh)]).toEqual([['0'], ledger]);
  });

  test('the switch waits for no refused transaction, and a freeze waits for every accepted one', async () => {
    const t = await between(`${items}; ${someItems}`, items);
    await t.load();
    const [user, reader] = [await sessionOf(t.fresh.erpUrl), await sessionOf(t.fresh.erpUrl)];
    await user('BEGIN');
    await expect(user("UPDATE item SET name = 'early' WHERE id = 1")).rejects.toThrow(refused);
    await reader('BEGIN');
    await reader('SELECT * FROM item');
    await t.old.sql("INSERT INTO item (code) VALUES ('d'); DELETE FROM item WHERE code = 'd'");
    await t.cutOver();
    await user('BEGIN');
    await user("UPDATE item SET name = 'slow' WHERE id = 1");
    await t.pass('applyReverse checkReverse');
    const freezing = t.pass('freezeTarget');
    const waiting =
      "SELECT ID FROM information_schema.PROCESSLIST WHERE DB = DATABASE() AND INFO LIKE '%UPDATE perennial_gate%' AND ID <> CONNECTION_ID()";
    await expect.poll(() => t.fresh.sql(waiting), { timeout: 15_000 }).toHaveLength(1);
    await user("UPDATE item SET name = 'slower' WHERE id = 2");
    await user('COMMIT');
    await freezing;
    // Its snapshot still has the gate as it was.
    await expect(reader("UPDATE item SET name = 'late'")).rejects.toThrow();
    await t.pass('applyReverse verifyReverse unflip unfreeze', { rollbackFence: 1 });
    expect(await t.old.sql('SELECT name FROM item ORDER BY id')).toEqual(['slow', 'slower', 'three']);
  });

  test.each([
    ['TRUNCATE item', 'has 0 rows in MySQL, but should have 3', 'missing: 3'],
    ["SET @perennial_writes = 1; INSERT INTO item VALUES (9, 'x', '')", 'has 4 rows', 'has 4 rows'],
    ['ALTER TABLE item MODIFY name varchar(3)', 'were altered', 'changed: 1'],
    ['UPDATE perennial_gate SET closed_until = 0', 'no longer matches', 'no longer matches'],
    ['UPDATE perennial_gate SET pushes = 7', 'no longer matches', 'no longer matches'],
  ])('after %s in the target, the cutover stops', async (sql, inFreeze, beforeGo) => {
    const t = await between(`${items}; ${someItems}`, items);
    await t.load();
    await t.fresh.sql(sql);
    expect(await t.run.steps(`${beforeFlip} flip`)).toEqual(saying(inFreeze));
    expect(await t.run.steps('deliver')).toEqual(saying(beforeGo));
    expect(await t.side()).toEqual([]);
  });

  test('a run that has lost its staging says so, never switches, and can be aborted', async () => {
    const t = await between(`${items}; ${someItems}`, items);
    await t.load();
    await t.pass(beforeFlip);
    await loseStaging(t.run.no);
    for (const step of ['flip', 'applyDelta', 'deliver', 'freeze'])
      expect(await t.run.steps(step)).toEqual(saying('staging database is gone'));
    await t.pass(`${backOut} stopDelta discardLoad clearStaging`);
    expect([await leftIn(t.old), await leftIn(t.fresh), await t.fresh.sql('SELECT * FROM item')]).toEqual([
      [],
      ledger,
      [],
    ]);
    await t.old.sql('DELETE FROM item');
  });

  test('the target’s own triggers do not fire for changes, and count from the switch on', async () => {
    const t = await between(`${items}; ${someItems}`, `${items}; CREATE TABLE trail (id int)`);
    const erp = await sessionOf(t.fresh.erpUrl);
    await erp("CREATE TRIGGER stamp BEFORE UPDATE ON item FOR EACH ROW SET NEW.name = 'stamped'");
    await erp('CREATE TRIGGER trail AFTER DELETE ON item FOR EACH ROW INSERT INTO trail VALUES (OLD.id)');
    expect(await t.run.validate()).toEqual(saying('item.trail'));
    await erp('DROP TRIGGER trail');
    await erp(
      'CREATE TRIGGER trail AFTER DELETE ON item FOR EACH ROW IF @perennial_writes IS NULL THEN INSERT INTO trail VALUES (OLD.id); END IF',
    );
    await t.load();
    await t.old.sql("UPDATE item SET name = 'changed'");
    await t.cutOver();
    await t.fresh.sql("UPDATE item SET code = 'x' WHERE id = 1; DELETE FROM item WHERE id = 2");
    await t.rollBack('(1): trail.');
    expect([
      await t.old.sql('SELECT name FROM item ORDER BY id'),
      await t.fresh.sql('SELECT * FROM trail'),
    ]).toEqual([['stamped', 'changed'], ['2']]);
  });

  test('validate names what cannot be done safely', async () => {
    const tables = `${items}; CREATE TABLE log (said text)`;
    const t = await between(
      tables,
      tables,
      {},
      'SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, TRIGGER, CREATE TEMPORARY TABLES',
    );
    expect(await t.run.validate()).toEqual(saying('GRANT DROP', 'cannot follow the rows of log'));

    const one = await between(items, items);
    const smoke = [
      'DROP TABLE item',
      'SELECT nothing FROM item',
      "SELECT 1 FROM perennial_alias WHERE side = 'target'",
    ];
    one.run.plan.cutover.smoke = smoke.map((sql, i) => ({ id: `s${i}`, sql }));
    expect(await one.run.validate()).toEqual(saying('READ ONLY', 'nothing'));
    expect(await (await runBetween(one.fresh.erpUrl, one.fresh.url)).validate()).toEqual(
      saying('the same database'),
    );
    const [first, second] = [await one.another(), await one.another()];
    expect([await first.copy(), await second.copy()]).toEqual([[], saying(`${first.no} is cutting over`)]);
  });
};
