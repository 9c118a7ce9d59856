import { securityWith } from '@perennial/features/product/rules/defaults';
import { findingsCheck, queriesOf, readFindings } from '@perennial/features/security-review/rules/checks';
import mysql from 'mysql2/promise';
import { expect, onTestFinished, test } from 'vitest';
import { mariadbMissing, startMariadb } from '../testing/mariadb.ts';
import { runProbe } from './run.ts';

test.skipIf(mariadbMissing)('default checks run on MariaDB, and pass only with evidence', async () => {
  const server = await startMariadb(['--skip-log-bin']);
  const admin = await mysql.createConnection({ uri: server.url(), multipleStatements: true });
  onTestFinished(async () => {
    await admin.end();
    await server.stop();
  });
  const settings = securityWith({ everyDays: 1 }, { file: { engine: 'mariadb' } });
  const query = queriesOf(settings).find(({ id }) => id === 'shared-accounts');
  const url = Object.assign(new URL(server.url('erp')), { username: 'reader', password: 'p' }).href;
  const site = { allow: [], database: async () => ({ url, trusted: true }) };
  for (const [change, expected] of [
    ["CREATE DATABASE erp; GRANT SELECT ON erp.* TO reader IDENTIFIED BY 'p'", { outcome: 'inconclusive' }],
    ['GRANT SELECT (user, host) ON mysql.user TO reader', { unknown: expect.stringContaining('PROCESS') }],
    ['GRANT PROCESS ON *.* TO reader', { outcome: 'passed', findings: [] }],
    ['CREATE USER Guest1', { outcome: 'failed', findings: [{ subject: 'Guest1' }] }],
  ]) {
    await admin.query(change);
    expect(readFindings(query, await runProbe(findingsCheck(query).probe, site))).toMatchObject(expected);
  }
  for (const other of queriesOf(settings).filter(({ id }) => id !== query.id)) {
    const result = await runProbe(findingsCheck(other).probe, site);
    expect([result.outcome, readFindings(other, result).outcome]).toEqual(['ok', 'inconclusive']);
  }
});
