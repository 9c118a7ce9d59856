import type { SourceRow } from '@perennial/domain/delivery/migration/row/rules';
import { expect, onTestFinished, test } from 'vitest';
import { mysqlMissing, mysqlTitle, startMysql } from '../../testing/mysql.ts';
import { openSource } from '../open-source.ts';
import { MysqlWorld } from '../testing/mysql-world.ts';

test.skipIf(mysqlMissing)(
  mysqlTitle('a query returns the same values and kinds as its table'),
  { timeout: 120_000 },
  async () => {
    const world = await MysqlWorld.start(startMysql);
    onTestFinished(() => world.stop());
    await world.run(`CREATE TABLE item (id bigint unsigned, 名称 varchar(9) CHARACTER SET gbk, price decimal(18, 4), weight float,
    made datetime(3), seen timestamp NULL, flags bit(5), photo blob, more json, state enum('合格'), store varchar(9) CHARACTER SET latin1)`);
    await world.run(`INSERT INTO item VALUES (18446744073709551615, '导管', 1.5, 1.2345678, '2024-01-02 03:04:05.678',
    '2024-01-02 03:04:05', 5, x'00ff', '{"a": "乙"}', '合格', x'B3C9C6B7')`);
    const source = await openSource(
      { kind: 'mysql', connection: 'env:OLD', columnEncodings: { 'item.store': 'gbk' } },
      async () => world.server.url(),
      [
        { name: 'all', sql: 'WITH every AS (SELECT * FROM item) SELECT * FROM every -- comment' },
        { name: 'writes', sql: 'DELETE FROM item' },
      ],
    );
    onTestFinished(() => source.close());
    const { tables } = await source.introspect();
    const contents = async (table: string) => {
      const columns = tables.find(({ name }) => name === table)?.columns ?? [];
      const rows: SourceRow[] = [];
      for await (const batch of source.read(
        { table, columns: columns.map(({ name }) => name), key: [] },
        {},
        new AbortController().signal,
      ))
        batch.each((row) => rows.push(row));
      return {
        rows,
        kinds: columns.map(({ name, kind, precision, unsigned }) => [name, kind, precision, unsigned]),
      };
    };
    expect(await contents('all')).toEqual(await contents('item'));
    expect(tables.find(({ name }) => name === 'writes')?.query?.fault).toContain('READ ONLY');
    expect(await source.count({ table: 'all', columns: [], key: [] })).toBe(1n);
  },
);
