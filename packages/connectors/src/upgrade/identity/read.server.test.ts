import { execFileSync } from 'node:child_process';
import { compareRoutes, sharedRoute } from '@perennial/domain/delivery/site-data/identity';
import { expect, onTestFinished, test } from 'vitest';
import { freePort } from '../../testing/free-port.ts';
import { mariadbMissing, startMariadb } from '../../testing/mariadb.ts';
import { startSystemPostgres, systemPostgres } from '../../testing/postgres.ts';
import { createScriptSite } from '../../testing/script-site.ts';
import { measure } from '../health/measure.ts';
import { identifyAtAgent } from './read.ts';

const judge = async (primary, other) => {
  const site = { secrets: { DATABASE_URL: primary }, checks: { database: other } };
  const [writer, reader] = await identifyAtAgent({}, site, new AbortController().signal);
  return {
    asReader: compareRoutes([writer, reader]).outcome,
    isShared: sharedRoute([reader], [writer]) !== undefined,
  };
};

test.skipIf(!systemPostgres)(
  'a PostgreSQL standby has the same data but measures no invariant, and once promoted it is a separate clone',
  async () => {
    const { url, stop } = await startSystemPostgres();
    onTestFinished(stop);
    const host = await createScriptSite({});
    onTestFinished(host.remove);
    const port = await freePort();
    await host.must(
      `pg_basebackup -d ${url} -D data -R -N -c fast
    pg_ctl -D data -l log -o "-p $PORT -h 127.0.0.1 -k $PWD -F" start`,
      { PORT: String(port) },
    );
    onTestFinished(() => host.must('pg_ctl -D data -m immediate stop'));
    const copy = url.replace(/:\d+\//, `:${port}/`);
    expect(await judge(url, copy)).toEqual({ asReader: 'passed', isShared: false });
    expect((await judge(url, copy.replace(/postgres$/, 'template1'))).asReader).toBe('failed');
    const inRecovery = (connection) => {
      const deps = {
        allow: [{ target: '127.0.0.1' }],
        resolveSecret: async (name) => (name === 'env:COPY' ? copy : url),
      };
      const site = { planVersion: 2, deps, readOnlyConnection: 'env:COPY', connection };
      return measure({ kind: 'sql', query: 'SELECT pg_is_in_recovery()::text' }, site, {
        signal: new AbortController().signal,
        whole: true,
      });
    };
    expect(await inRecovery('env:PRIMARY')).toMatchObject({ value: 'false' });
    expect(await inRecovery(undefined)).not.toHaveProperty('value');
    await host.must('pg_ctl -D data promote');
    expect(await judge(url, copy)).toEqual({ asReader: 'failed', isShared: false });
  },
);

test.skipIf(mariadbMissing)(
  'a MariaDB server with copied files is separate, and as a replica it may be read',
  async () => {
    const primary = await startMariadb(['--log-bin=log']);
    onTestFinished(primary.stop);
    const copy = await startMariadb();
    onTestFinished(copy.stop);
    expect(await judge(primary.url(), copy.url())).toEqual({ asReader: 'failed', isShared: false });
    execFileSync('mariadb', ['--no-defaults', '-h127.0.0.1', `-P${copy.port}`, '-usite', '-psite-password'], {
      input: `SET GLOBAL server_id = 2; CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = ${primary.port},
      MASTER_USER = 'site', MASTER_PASSWORD = 'site-password'; START SLAVE`,
    });
    await expect
      .poll(() => judge(primary.url(), copy.url()))
      .toEqual({ asReader: 'warning', isShared: false });
  },
);
