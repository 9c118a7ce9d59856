/** Random definitions move unedited. Plain SQL then compares the rows, and how both databases treat new ones. */
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { sized } from '@perennial/testkit/env';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { goLive } from './testing/go-live.ts';
import { type RandomTable, randomMysql } from './testing/mysql-grammar.ts';
import { onMysqlServers } from './testing/mysql-servers.ts';
import { aPostgres, type Database, draftedRun } from './testing/target-world.ts';

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(() => postgres.stop());

const rowsOf = ({ kind, sql }: Database, { name, columns }: RandomTable): Promise<string[]> => {
  const printed = columns.map((column) =>
    column.print[kind === 'mysql' ? 0 : 1].replaceAll('$', column.name),
  );
  return sql(`SELECT n, ${printed} FROM ${name} ORDER BY n`);
};

const accepts = ({ sql }: Database, statement: string): Promise<boolean> =>
  sql(statement).then(
    () => true,
    (error: unknown) => {
      expect(String(error)).toMatch(/constraint/i);
      return false;
    },
  );

/** On MyISAM, MariaDB 10.11 itself sets a `bit(12) DEFAULT 4095` to 255 in `UPDATE … SET c = DEFAULT`. */
const truncatesDefault = ({ ddl }: RandomTable, column: string): boolean =>
  ddl.includes('ENGINE = MyISAM') && ddl.includes(` ${column} bit(`);

onMysqlServers((aSource, isMariadb) => {
  test.each(Array.from({ length: sized(1, 12) }, (_, i) => i + (isMariadb ? 100 : 1)))(
    'seed %i',
    async (seed) => {
      const { tables, sequences } = randomMysql(isMariadb, seed, 8);
      const script = [
        ...tables.flatMap(({ ddl, insert }) => [ddl, insert(0), insert(1), insert(2)]),
        ...sequences.flatMap(({ name, ddl }, used) => [ddl, ...Array(used).fill(`SELECT nextval(${name})`)]),
      ].join(';');
      const atGo = tables
        .flatMap(({ name, insert }) => [insert(3), `DELETE FROM ${name} WHERE n = 1`])
        .join(';');
      // The twin is never migrated, and shows what the old system would have done.
      const [from, twin, to] = [
        await aSource(script),
        await aSource(`${script}; ${atGo}`),
        await aPostgres(postgres),
      ];
      const run = await draftedRun(from, to);
      await goLive(run, () => from.sql(atGo));
      const notes =
        run.plan.createTarget?.notes
          ?.filter((note) => /not carried over|no longer computed/.test(note))
          .join() ?? '';

      for (const { name } of [...sequences, ...sequences])
        expect(await to.sql(`SELECT nextval('${name}')`), name).toEqual(
          await twin.sql(`SELECT nextval(${name})`),
        );
      for (const table of tables) {
        const { name, ddl, written, columns, checks } = table;
        const isKept = (part: string): boolean => !notes.includes(`${name}.${part}`);
        expect(await rowsOf(to, table), ddl).toEqual(await rowsOf(twin, table));
        const reset = written.filter((column) => isKept(column) && !truncatesDefault(table, column));
        const writes = [
          `UPDATE ${name} SET ${reset.map((column) => `${column} = DEFAULT`)} WHERE n = 2`,
          `UPDATE ${name} SET n = 9 WHERE n = 3`,
          ...checks
            .filter((check) => isKept(check.name))
            .flatMap(({ column, probes }) =>
              probes.map((value) => `UPDATE ${name} SET ${column} = ${value} WHERE n = 0`),
            ),
        ];
        for (const write of writes)
          expect(await accepts(to, write), `${ddl}; ${write}`).toBe(await accepts(twin, write));
        const kept = { ...table, columns: columns.filter((column) => isKept(column.name)) };
        expect(await rowsOf(to, kept), ddl).toEqual(await rowsOf(twin, kept));
      }
      expect(await run.step('applyReverse', 'checkReverse', 'verifyReverse')).toEqual([]);
      for (const table of tables)
        expect(await rowsOf(from, table), table.ddl).toEqual(await rowsOf(twin, table));
    },
    120_000,
  );
});
