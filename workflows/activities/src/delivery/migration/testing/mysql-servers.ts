/** Runs a suite against MySQL 8.4 and against MariaDB. */
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle, startMariadb } from '@perennial/connectors/testing/mariadb';
import { mysqlMissing, mysqlTitle, startMysql } from '@perennial/connectors/testing/mysql';
import { statementsOf } from '@perennial/domain/delivery/migration/target/statements';
import { afterAll, beforeAll, describe } from 'vitest';
import { mariadbDatabase } from './least-privileged.ts';
import type { Database } from './target-world.ts';

/** MySQL's binary log is on by default, so a user without SUPER needs this setting to create triggers. */
export const startMysqlSource = () => startMysql(['--log-bin-trust-function-creators']);

const servers = [
  { isMariadb: false, title: mysqlTitle('MySQL'), missing: mysqlMissing, start: startMysqlSource },
  { isMariadb: true, title: mariadbTitle('MariaDB'), missing: mariadbMissing, start: startMariadb },
];

/** `url` has the least privileges. `sql` runs as an administrator, in the server's default SQL mode. */
type CreateSource = (script: string) => Promise<Database>;

export const onMysqlServers = (suite: (aSource: CreateSource, isMariadb: boolean) => void): void => {
  for (const { isMariadb, title, missing, start } of servers)
    describe.skipIf(missing)(title, () => {
      let world: MysqlWorld;
      beforeAll(async () => {
        world = await MysqlWorld.start(start);
        await world.run('SET sql_mode = DEFAULT, NAMES utf8mb4');
      }, 90_000);
      afterAll(() => world?.stop());
      suite(async (script) => {
        const { url, run } = await mariadbDatabase(world, ...statementsOf(script));
        const sql = async (more: string) =>
          (await run(...statementsOf(more))).map((row) => row.map((value) => value ?? 'NULL').join('|'));
        return { kind: 'mysql', url, sql };
      }, isMariadb);
    });
};
