import {
  accountsCheck,
  findingsCheck,
  queriesOf,
  readFindings,
} from '@perennial/features/prevention/security-review/rules/checks';
import { soak } from '@perennial/testkit/env';
import mysql from 'mysql2/promise';
import { expect, onTestFinished, test } from 'vitest';
import { mariadbMissing, startMariadb } from '../testing/mariadb.ts';
import { mysqlMissing, startMysql, startOtherMysql } from '../testing/mysql.ts';
import { runProbe } from './run.ts';

const columns = `user, host, ssl_type, password_expired, super_priv, file_priv, grant_priv, create_user_priv,
  repl_slave_priv, update_priv, delete_priv, drop_priv /*!50700 , account_locked */`;

const roleTables = ['role_edges', 'global_grants'];

test.for([
  ['MariaDB', !mariadbMissing, startMariadb, ['roles_mapping']],
  ['MySQL 8.4', !mysqlMissing, startMysql, roleTables],
  ['MySQL 5.7', soak, () => startOtherMysql('oldestMysql'), []],
  ['MySQL 9.6', soak, () => startOtherMysql('newestMysql'), roleTables],
])(
  'default checks on %s pass only with evidence',
  { timeout: 600_000 },
  async ([, runs, start, tables], { skip }) => {
    skip(!runs);
    const server = await start();
    const admin = await mysql.createConnection({
      allowPublicKeyRetrieval: true,
      uri: server.url(),
      multipleStatements: true,
    });
    onTestFinished(async () => {
      await admin.end();
      await server.stop();
    });
    const settings = { engine: 'mysql', conflicts: [{ role: 'buyer', with: 'payer' }] };
    const url = Object.assign(new URL(server.url()), { username: 'reader', password: 'p' }).href;
    const site = { allow: [], database: async () => ({ url, trusted: true }) };
    const check = async (wanted, change = 'DO 0') => {
      await admin.query(change);
      const query = queriesOf(settings).find(({ id }) => id === wanted);
      const { findings, unknown } = readFindings(query, await runProbe(findingsCheck(query).probe, site));
      return [...findings.map(({ subject }) => subject).sort(), ...(unknown ? [unknown] : [])].join(' ');
    };
    const grant = (...all) => all.map((one) => `GRANT ${one} TO reader`).join(';');

    await admin.query(`CREATE USER reader IDENTIFIED BY 'p'; ${grant('SELECT ON legacy.*')}`);
    expect(await check('privileged-accounts')).toMatch(/denied/);
    const others = ['db', 'tables_priv', ...tables].map((table) => `SELECT ON mysql.${table}`);
    expect(await check('shared-accounts', grant(`SELECT (${columns}) ON mysql.user`, ...others))).toMatch(
      /^Grant PROCESS/,
    );
    expect(await check('shared-accounts', grant('PROCESS ON *.*'))).toBe('');
    expect(await check('dormant-accounts')).toBe('');
    expect(await check('shared-accounts', 'CREATE USER Guest1 REQUIRE SSL')).toBe('Guest1');
    expect(await check('dormant-accounts')).toMatch(/no time of last login for Guest1/);
    expect(await check('dormant-accounts', 'ALTER USER Guest1 PASSWORD EXPIRE')).toBe('Guest1@%');
    expect(await check('transit-encryption')).toBe('reader@% site@%');
    expect(await check('privileged-accounts')).toBe('site@%');
    expect(await check('audit-logging')).toBe('audit log');
    expect(await check('audit-logging', 'SET GLOBAL general_log = ON')).toBe('');
    expect(await check('conflicting-duties')).toBe('Role buyer or payer does not exist.');
    const trail = 'CREATE TABLE audit_log (id serial); INSERT INTO audit_log VALUES (1), (4)';
    const [drafted] = /SELECT .* IS NULL/.exec(await check('audit-gaps', trail));
    expect((await runProbe(findingsCheck({ query: drafted }).probe, site)).rows).toEqual([
      ['audit_log', '2'],
    ]);
    expect(await check('conflicting-duties', 'GRANT UPDATE ON legacy.* TO Guest1')).toMatch(
      /^Guest1@% site@% Role/,
    );
    expect((await runProbe(accountsCheck(settings).probe, site)).rows).toContainEqual(['reader@%', '']);
    if (tables.length === 0) return;
    const roles = `CREATE ROLE buyer, payer; CREATE USER li; GRANT payer TO buyer; GRANT buyer TO li; GRANT FILE ON *.* TO payer`;
    expect(await check('conflicting-duties', roles)).toContain('li@%');
    expect(await check('privileged-accounts')).toBe('li@% site@%');
  },
);
