import { isUnavailable } from '@perennial/connectors/database/is-unavailable';
import { sshLinks } from '@perennial/connectors/database/link/through-ssh';
import { openSource } from '@perennial/connectors/database/open-source';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { routeDatabase } from '@perennial/connectors/gateway/database';
import { mariadbMissing, startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { sshdMissing, startSshd } from '@perennial/connectors/testing/sshd';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { hostsFor, parseDatabaseHosts } from './database-hosts.ts';

const postgres = await startPostgres();
afterAll(() => postgres.stop());
const { host } = new URL(postgres.url);

const ask = async (url, setting, deps = {}) => {
  const kind = url.startsWith('postgres') ? 'postgres' : 'mysql';
  const source = await openSource({ kind, connection: 'secret:OLD' }, async () =>
    routeDatabase(deps, 'north', url, hostsFor(parseDatabaseHosts(setting), 'north')),
  );
  return source.ask('SELECT 7', 1, 30_000).finally(source.close);
};

test.each([host, '127.0.0.1', 'public,north=127.0.0.0/8'])(
  'the setting "%s" allows the server',
  async (setting) => {
    expect(await ask(postgres.url, setting)).toEqual([['7']]);
  },
);

test.each(['', 'public', '127.0.0.1:1', `south=${host}`, '10.0.0.0/8'])(
  'the setting "%s" does not',
  async (setting) => {
    for (const url of [postgres.url, postgres.url.replace('127.0.0.1', 'localhost')])
      await expect(ask(url, setting)).rejects.toThrow('PERENNIAL_DATABASE_HOSTS');
  },
);

test('an option cannot name another host than the one that is checked', async () => {
  const url = `${postgres.url.replace('127.0.0.1', 'erp.invalid')}?host=127.0.0.1`;
  await expect(ask(url, 'erp.invalid')).rejects.toThrow('without the options');
});

test.each([
  [undefined, 'does not exist or was revoked'],
  [{ seenAt: 1 }, 'is offline'],
])('an agent that is %j is explained at once', async (agent, message) => {
  const store = { agents: { find: async () => agent && { agent } } };
  await expect(ask(`${postgres.url}?agent=plant`, '', { store })).rejects.toThrow(message);
});

test.skipIf(sshdMissing || mariadbMissing)(
  'both engines work through SSH, which logs in again after a break',
  async () => {
    const [sshd, mariadb] = await Promise.all([startSshd(), startMariadb()]);
    const ssh = sshLinks();
    onTestFinished(() => Promise.all([ssh.close(), sshd.stop(), mariadb.stop()]));
    const login = {
      host: '127.0.0.1',
      port: sshd.port,
      user: sshd.user,
      key: 'secret:KEY',
      hostKey: sshd.hostKeys.ed25519,
    };
    const deps = {
      ssh,
      store: {
        registers: {
          get: async (_scope, _name, id) =>
            id === 'plant' ? { target: { kind: 'script', ssh: login } } : undefined,
        },
      },
      resolveSecret: async () => sshd.privateKey,
      siteAllow: [{ target: `127.0.0.1:${sshd.port}` }],
    };
    const url = `${postgres.url}?ssh=plant`;
    expect(await ask(`${mariadb.url()}?ssh=plant`, 'public', deps)).toEqual([['7']]);

    const session = await openSession({
      connectionString: routeDatabase(deps, 'north', url, []),
      name: 'test',
    });
    const interrupted = session.query('SELECT pg_sleep(60)').catch((error) => error);
    await ssh.close();
    expect(isUnavailable(await interrupted)).toBe(true);
    await session.end();
    expect(await vi.waitFor(() => ask(url, 'public', deps), 40_000)).toEqual([['7']]);

    await expect(ask(`${postgres.url}?ssh=other`, '', deps)).rejects.toThrow('target.ssh');
    await expect(ask(url, '', { ...deps, siteAllow: [] })).rejects.toThrow('through SSH');
    login.hostKey = 'ssh-ed25519 AAAA';
    await expect(ask(url, '', deps)).rejects.toThrow('key');
  },
);
