/** The servers listen on loopback. The sockets only report a public address. */
import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import tls from 'node:tls';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { readerFor } from '../../probe/sql.ts';
import { GuardedSocket } from '../../sql/guarded-socket.ts';
import { mariadbMissing, startMariadb } from '../../testing/mariadb.ts';
import { startPostgres } from '../../testing/postgres.ts';
import { openSource } from '../open-source.ts';
import { dialHost, routed } from './dial.ts';

const folder = mkdtempSync(join(tmpdir(), 'database-tls-'));
afterAll(() => rmSync(folder, { recursive: true }));
const [key, certificate] = [join(folder, 'key.pem'), join(folder, 'certificate.pem')];
const request = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=localhost'];
execFileSync('openssl', [...request, '-keyout', key, '-out', certificate], { stdio: 'ignore' });
chmodSync(folder, 0o755);
chmodSync(certificate, 0o644);
// Under root, PostgreSQL runs as nobody.
if (process.getuid?.() === 0) chownSync(key, 65_534, 65_534);

const trustCertificate = () => {
  const before = tls.getCACertificates();
  tls.setDefaultCACertificates([readFileSync(certificate, 'utf8')]);
  onTestFinished(() => tls.setDefaultCACertificates(before));
};

const asPublic = (socket) => Object.defineProperty(socket, 'remoteAddress', { value: '93.184.216.34' });

const engines = {
  postgres: {
    start: (hasTls) =>
      startPostgres(
        hasTls ? ['-c', 'ssl=on', '-c', `ssl_key_file=${key}`, '-c', `ssl_cert_file=${certificate}`] : [],
      ),
    encrypted: 'SELECT ssl::int FROM pg_stat_ssl WHERE pid = pg_backend_pid()',
    plain: 'sslmode=disable',
    unverified: 'sslmode=no-verify',
  },
  mysql: {
    start: async (hasTls) => {
      const flags = hasTls ? [`--ssl-key=${key}`, `--ssl-cert=${certificate}`] : ['--skip-ssl'];
      const server = await startMariadb(['--skip-log-bin', ...flags]);
      return { url: server.url(), stop: server.stop };
    },
    encrypted:
      "SELECT variable_value <> '' FROM information_schema.session_status WHERE variable_name = 'Ssl_cipher'",
    plain: 'ssl-mode=DISABLED',
    unverified: 'ssl-mode=REQUIRED',
  },
};

for (const [kind, { start, encrypted, plain, unverified }] of Object.entries(engines))
  describe.skipIf(kind === 'mysql' && mariadbMissing)(kind, () => {
    let servers = [];
    beforeAll(async () => {
      servers = await Promise.all([start(true), start(false)]);
    });
    afterAll(() => Promise.all(servers.map((server) => server.stop())));
    const urlOf = (hasTls) => servers[hasTls ? 0 : 1].url.replace('127.0.0.1', 'localhost');

    const migration = async (url, { place = asPublic, isAtSite = false } = {}) => {
      const dial = () => dialHost({ host: '127.0.0.1', port: Number(new URL(url).port) }).then(place);
      const source = await openSource({ kind, connection: 'secret:OLD' }, async () =>
        routed(url, url, dial, isAtSite ? 'tunnel' : 'direct'),
      );
      return (await source.ask(encrypted, 1, 30_000).finally(source.close))[0][0] === '1';
    };
    const probe = async (url, { place = asPublic, isAtSite = false } = {}) => {
      const socket = place(new GuardedSocket({ allow: [], trusted: true, atAgent: isAtSite }));
      const reader = await readerFor(url)(url, socket, 30_000);
      return (await reader.runOwn(encrypted).finally(reader.close))[0][0] === '1';
    };

    describe.each(Object.entries({ migration, probe }))('%s', (_, isEncrypted) => {
      test('a public address gets verified TLS', async () => {
        await expect(isEncrypted(urlOf(false))).rejects.toThrow('offers no TLS');
        await expect(isEncrypted(urlOf(true))).rejects.toThrow('untrusted');
        trustCertificate();
        expect(await isEncrypted(urlOf(true))).toBe(true);
        await expect(isEncrypted(servers[0].url)).rejects.toThrow(/another host|instead of the IP address/);
      });

      test('the URL may choose another mode', async () => {
        expect(await isEncrypted(`${urlOf(false)}?${plain}`)).toBe(false);
        expect(await isEncrypted(`${urlOf(true)}?${unverified}`)).toBe(true);
      });

      test('a private address, a tunnel and an agent need none', async () => {
        expect(await isEncrypted(urlOf(false), { place: (socket) => socket })).toBe(false);
        expect(await isEncrypted(urlOf(false), { isAtSite: true })).toBe(false);
      });
    });
  });
