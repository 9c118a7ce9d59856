import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { ensureProgram, programPath } from '@perennial/devstack/programs';
import { startServer, type TestMysqlServer } from './mysql-server.ts';

const server = programPath('mysql');

/** Also in CI, because conda-forge has no build for some machines. */
export const mysqlMissing = !existsSync(server);

export const mysqlTitle = (title: string): string =>
  mysqlMissing
    ? `${title} (skipped: no MySQL here; run node packages/devstack/src/setup/main.mjs --mysql)`
    : title;

/** MySQL 8.4 with its default SQL mode, collation, authentication and binary log. */
export const startMysql = (flags: readonly string[] = []): Promise<TestMysqlServer> => {
  // This setting is fixed when the data directory is created.
  const fixed = flags.filter((flag) => flag === '--lower-case-table-names=1');
  const name = fixed.length > 0 ? 'mysql-lower' : 'mysql';
  const small = [
    '--innodb-redo-log-capacity=16M',
    '--innodb-flush-method=nosync',
    '--sync-binlog=0',
    ...fixed,
  ];
  // The X plugin would listen on a fixed port of every interface.
  return startServer({ name, server, install: [server, '--initialize-insecure'], small }, [
    '--mysqlx=OFF',
    ...flags,
  ]);
};

/** For the soak tests: MySQL 5.7 or 9.6, downloaded when first needed. `bin` has its clients. */
export const startOtherMysql = async (
  key: 'oldestMysql' | 'newestMysql',
): Promise<TestMysqlServer & { bin: string }> => {
  const server = await ensureProgram(key);
  const isOld = key === 'oldestMysql';
  // This build of 5.7 does not find its messages, and would never say that it is ready.
  const messages = `--lc-messages-dir=${dirname(server)}/../share/mysql`;
  const small = isOld ? [messages, '--innodb-log-file-size=8M'] : ['--innodb-redo-log-capacity=16M'];
  const flags = ['--log-bin-trust-function-creators', ...(isOld ? [] : ['--mysqlx=OFF'])];
  const started = await startServer(
    { name: key, server, install: [server, '--initialize-insecure'], small },
    flags,
  );
  return { ...started, bin: dirname(server) };
};
