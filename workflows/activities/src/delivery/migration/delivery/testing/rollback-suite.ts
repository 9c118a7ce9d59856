/** Reverse replication from MySQL, and the rollback. The oracle is plain SQL on both databases. */
import { withMysqlTarget } from '@perennial/connectors/database/delivery/mysql/open';
import { runName } from '@perennial/connectors/database/ledger/run-name';
import type { TestMariadb } from '@perennial/connectors/testing/mariadb';
import { expect, test } from 'vitest';
import { items, lines, someItems, someLines } from './cutover-schema.ts';
import {
  backOut,
  beforeUnflip,
  checks,
  cutoverWorld,
  ledger,
  leftIn,
  refused,
  saying,
  sessionOf,
} from './cutover-world.ts';

export const rollbackSuite = (start: () => Promise<TestMariadb>): void => {
  const { between, loseStaging } = cutoverWorld(start);

  test.each(['ON DELETE CASCADE ON UPDATE CASCADE', 'ON DELETE SET NULL ON UPDATE SET NULL'])(
    'a round brings back what %s did',
    async (action) => {
      const t = await between(
        `${items}; ${someItems}; ${lines('')}; ${someLines}`,
        `${items}; ${lines(action)}`,
      );
      await t.goLive();
      for (const sql of [
        'DELETE FROM item WHERE id = 1',
        "REPLACE INTO item VALUES (2, 'b', 'again')",
        'UPDATE line SET id = 9 WHERE id = 4',
      ]) {
        await t.fresh.sql(sql);
        await t.pass('applyReverse');
        await t.expectEqual('item', 'line', 'lot');
      }
      expect(await t.run.prove({ ended: false })).toEqual([]);
    },
  );

  test('a rollback brings back what no trigger has seen', async () => {
    const t = await between(`${items}; ${someItems}; ${lines('')}; ${someLines}`, `${items}; ${lines('')}`);
    await t.goLive();
    const [trigger] = await t.fresh.sql(
      "SELECT TRIGGER_NAME FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE() AND EVENT_OBJECT_TABLE = 'line' AND EVENT_MANIPULATION = 'UPDATE'",
    );
    await t.fresh.sql(`DROP TRIGGER ${trigger}; UPDATE line SET item = 3; ALTER TABLE item ADD added int`);
    await t.pass('applyReverse');
    await t.expectEqual('line');
    await t.fresh.sql("SET @perennial_writes = 1; UPDATE item SET name = 'unseen' WHERE id = 2");
    await t.pass('applyReverse checkReverse');
    await t.fresh.sql('TRUNCATE lot; ALTER TABLE item DROP added');
    await t.pass('freezeTarget applyReverse verifyReverse unflip unfreeze stopReverse', { rollbackFence: 1 });
    await t.expectEqual('item', 'line', 'lot');
  });

  test('a back-out returns the users’ writes, and the next attempt goes on from there', async () => {
    const t = await between(
      `${items}; ${someItems}`,
      `${items}; INSERT INTO item VALUES (90, 'z', 'installed')`,
    );
    const own = 'item WHERE id <> 90';
    await t.load();
    await t.cutOver();
    await t.fresh.sql("INSERT INTO item (code) VALUES ('d'); DELETE FROM item WHERE id = 1");
    await t.pass(backOut);
    await t.expectEqual(own);
    expect(await t.side()).toEqual(['source']);
    await expect(t.fresh.sql('DELETE FROM item')).rejects.toThrow(refused);
    await expect(t.run.steps('flip')).rejects.toThrow('was undone');
    await t.old.sql("UPDATE item SET name = 'again'");
    await t.pass(checks);
    await t.cutOver(2);
    await t.expectEqual(own);
    await t.pass(`${backOut} stopDelta discardLoad`, { fence: 2 });
    expect(await t.fresh.sql('SELECT name FROM item')).toEqual(['installed']);
  });

  test('users go on writing while their earlier writes are being read', async () => {
    const t = await between(`${items}; ${someItems}`, items);
    await t.goLive();
    const user = await sessionOf(t.fresh.erpUrl);
    await user('SET innodb_lock_wait_timeout = 2');
    await user("UPDATE item SET name = 'early'");
    await withMysqlTarget(
      { connection: 'env:NEW' },
      async () => t.fresh.url,
      (port) =>
        port.cutover(runName({ tenant: 'test', no: t.run.no })).withWrites(async (writes) => {
          expect((await Array.fromAsync(writes.log())).flat()).toHaveLength(3);
          await user("UPDATE item SET name = 'late'");
        }),
    );
    await t.rollBack();
    expect(await t.old.sql('SELECT DISTINCT name FROM item')).toEqual(['late']);
  });

  test.each([
    ['before its check', "UPDATE item SET name = 'wrong' WHERE id = 2", ''],
    ['after its check', 'DO 0', 'DELETE FROM item WHERE id = 2'],
  ])('a rollback finds a row that was damaged in the old system %s', async (_, before, after) => {
    const t = await between(`${items}; ${someItems}`, items);
    await t.goLive();
    await t.old.sql(`SET @perennial_writes = 1; ${before}`);
    await t.pass('applyReverse checkReverse');
    await t.old.sql(`SET @perennial_writes = 1; ${after}`);
    expect(await t.run.steps('freezeTarget applyReverse verifyReverse')).toHaveLength(1);
  });

  test('a rollback names the tables and columns outside the plan in which something was entered', async () => {
    const t = await between(
      `${items}; ${someItems}`,
      `${items}; ALTER TABLE item ADD address text, ADD state varchar(9) NOT NULL DEFAULT 'new', ADD price decimal(9, 2) DEFAULT 1.5,
         ADD made datetime(6) DEFAULT CURRENT_TIMESTAMP(6), ADD twice int AS (length(code) * 2);
       CREATE TABLE account (name text, spot point, more json); INSERT INTO account VALUES ('cash', POINT(1, 2), '[1]');
       CREATE TABLE setting (v int); INSERT INTO setting VALUES (1)`,
    );
    await t.goLive();
    await t.fresh.sql("INSERT INTO item (code) VALUES ('d'); DELETE FROM item WHERE id = 1");
    await t.pass('checkReverse');
    await t.fresh.sql(
      "UPDATE item SET address = '', state = 'NEW' WHERE id = 2; UPDATE account SET name = 'bank'",
    );
    expect(await t.run.steps('checkReverse')).toEqual(saying('(3): account, item.address, item.state.'));
    await t.pass('checkReverse', { late: true });

    await t.fresh.sql('INSERT INTO setting VALUES (2)');
    await t.pass('freezeTarget applyReverse', { rollbackFence: 1 });
    expect(await t.run.steps('verifyReverse')).toEqual(
      saying('(4): account, item.address, item.state, setting.'),
    );
  });

  test('a rollback whose freeze has expired does not switch', async () => {
    const t = await between(`${items}; ${someItems}`, items);
    await t.goLive();
    await t.pass(beforeUnflip, { deadlineAt: Date.now() });
    await t.fresh.sql("INSERT INTO item (code) VALUES ('d')");
    expect(await t.run.steps('unflip', { rollbackFence: 1 })).toEqual(saying('freeze'));
    expect(await t.side()).toEqual(['target']);
    await expect(t.old.sql('DELETE FROM item')).rejects.toThrow(refused);
  });

  test('a value that cannot come back stops a rollback, and its row is still listed after the run', async () => {
    const table = 'CREATE TABLE lot (id int PRIMARY KEY, shift time)';
    const t = await between(
      `${table}; INSERT INTO lot VALUES (1, '08:00'); CREATE TABLE note (id int PRIMARY KEY, said varchar(2))`,
      `${table}; CREATE TABLE note (id int PRIMARY KEY, said text)`,
    );
    await t.goLive();
    await t.fresh.sql("UPDATE lot SET shift = '30:00'");
    expect(await t.run.stalled()).toEqual(saying('lot.shift in row 1'));
    expect(await t.run.steps('checkReverse')).toEqual(saying('lot.shift in row 1'));
    await t.fresh.sql("UPDATE lot SET shift = '06:00'; INSERT INTO note VALUES (1, 'too long')");
    expect(await t.run.stalled()).toEqual([]);
    await t.pass('closeReverse stopReverse clearStaging');
    expect(await t.run.laterWrites()).toMatchObject([
      { table: 'note', state: 'held', row: { id: '1', said: 'too long' } },
    ]);
  });

  test('with staging lost in service, a rollback is refused and the run can end', async () => {
    const t = await between(`${items}; ${someItems}`, items);
    await t.goLive();
    await loseStaging(t.run.no);
    expect([await t.run.stalled(), await t.run.steps('checkReverse')]).toEqual(
      Array(2).fill(saying('staging database is gone')),
    );
    await expect(t.run.steps('closeReverse')).rejects.toThrow('staging database is gone');
    await t.pass('stopReverse clearStaging');
    expect(await leftIn(t.fresh)).toEqual(ledger);
  });
};
