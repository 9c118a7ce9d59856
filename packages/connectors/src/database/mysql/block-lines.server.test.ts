import { mapperOf } from '@perennial/domain/delivery/migration/row/mapper';
import { expect, onTestFinished, test } from 'vitest';
import { mariadbMissing } from '../../testing/mariadb.ts';
import { mapChunk } from '../load/map-chunk.ts';
import { MysqlWorld } from '../testing/mysql-world.ts';
import { mysqlSource } from './source.ts';

/** The source's type, the target's column, and values. */
const columns = [
  [
    'mediumtext',
    { type: 'text', kind: 'text' },
    [
      "''",
      "'\\\\N'",
      "x'010708090a0b0c0d5c'",
      "'𠮷'",
      "REPEAT('导', 84)",
      "REPEAT('a', 70000)",
      "x'6100'",
      "x'efbbbf61'",
    ],
  ],
  ['varchar(4)', { type: 'character varying(3)', kind: 'text', length: 3 }, ["'abc'", "'abc '"]],
  ['int unsigned', { type: 'integer', kind: 'integer' }, ['0', '4294967295']],
  ['int(4) zerofill', { type: 'bigint', kind: 'integer' }, ['7']],
  ['int', { type: 'integer', kind: 'integer', nullable: false }, ['-2147483648']],
  ['tinyint(1)', { type: 'boolean', kind: 'boolean' }, ['0', '1', '2']],
  ['year', { type: 'smallint', kind: 'integer' }, ['0']],
  [
    'decimal(5,2)',
    { type: 'numeric(5,2)', kind: 'decimal', precision: 5, scale: 2 },
    ['-0.001', '-0.5', '100'],
  ],
  [
    'date',
    { type: 'date', kind: 'date' },
    ['0', "'2023-02-29'", "'2024-04-31'", "'2024-00-01'", "'2024-01-00'", "'2024-01-30'"],
  ],
  ['datetime', { type: 'timestamp(0) without time zone', kind: 'timestamp' }, ["'2024-01-02 03:04:05'"]],
  ['datetime(3)', { type: 'timestamp(3) without time zone', kind: 'timestamp' }, ["'2024-01-02 03:04:05.1'"]],
];

test.skipIf(mariadbMissing)('mapping a row’s bytes gives what mapping its strings does', async () => {
  const world = await MysqlWorld.start();
  onTestFinished(() => world.stop());
  const source = await mysqlSource({ connectionString: world.server.url() });
  onTestFinished(() => source.close());
  for (const [i, [type, column, values]] of columns.entries()) {
    const name = `t${i}`;
    await world.run(`CREATE TABLE ${name} (id int PRIMARY KEY, v ${type}) CHARACTER SET utf8mb4`);
    const from = (await source.introspect([name])).tables.find((one) => one.name === name);
    const to = {
      ...from,
      columns: [
        { ...from.columns[0], type: 'integer' },
        { name: 'v', nullable: true, ...column },
      ],
    };
    const table = {
      name,
      from: name,
      to: name,
      columns: ['id', 'v'].map((one) => ({ to: one, value: { from: one } })),
    };
    const mapped = async (engine) => {
      const mapper = mapperOf({ table, source: from, targets: [to], engine });
      const spec = { table: name, columns: mapper.sourceColumns, key: ['id'] };
      const { signal } = new AbortController();
      const { stores, heldBack } = await mapChunk({
        source,
        spec,
        range: {},
        mapper,
        writes: mapper.writes,
        buckets: 1,
        signal,
      });
      return [[...stores.get(name).slice(0, 1)].join(''), heldBack.map(({ reasons }) => reasons)];
    };
    for (const value of [...values, 'NULL']) {
      await world.run(
        `SET STATEMENT sql_mode = 'ALLOW_INVALID_DATES' FOR REPLACE INTO ${name} VALUES (1, ${value})`,
      );
      expect(await mapped('mysql'), `${type} ${value}`).toEqual(await mapped(undefined));
    }
  }
});
