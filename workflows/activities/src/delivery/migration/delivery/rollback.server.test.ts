import { mariadbMissing, mariadbTitle, startMariadb } from '@perennial/connectors/testing/mariadb';
import { mysqlMissing, mysqlTitle } from '@perennial/connectors/testing/mysql';
import { describe } from 'vitest';
import { startMysqlSource } from '../testing/mysql-servers.ts';
import { rollbackSuite } from './testing/rollback-suite.ts';

describe.skipIf(mariadbMissing)(mariadbTitle('MariaDB'), { timeout: 120_000 }, () =>
  rollbackSuite(startMariadb),
);
describe.skipIf(mysqlMissing)(mysqlTitle('MySQL'), { timeout: 120_000 }, () =>
  rollbackSuite(startMysqlSource),
);
