/** Compose's start script on a real mongod, under the file limit of Docker 29. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ensureProgram } from '@perennial/devstack/programs';
import { setUpStore } from '@perennial/devstack/setup-remote';
import { withClient } from '@perennial/store/core/bulk-client';
import { lastBackupAt } from '@perennial/store/platform/backup/last-backup';
import { serverHost } from '@perennial/store/platform/local/server-host';
import { expect, onTestFinished, test, vi } from 'vitest';
import { backup } from '../backup/backup.ts';
import { restore } from '../backup/restore.ts';
import { composeCopy, deployPath, filledIn } from './testing/files.ts';
import { unusedPorts } from './testing/ports.ts';

const under = (limit: string): string[] => [
  '-c',
  `ulimit ${limit}; exec sh "$0" "$@"`,
  deployPath('compose/mongodb/start.sh'),
];

test('MongoDB is not started under a hard limit that a restore would exceed', () => {
  expect(spawnSync('sh', under('-n 1024'), { encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('only 1024 files'),
  });
});

test("under a soft limit of 1,024 files, Perennial's account backs up and restores", {
  timeout: 300_000,
}, async () => {
  const { folder } = composeCopy();
  const [port] = await unusedPorts(1);
  mkdirSync(join(folder, 'db'));
  const args = ['--dbpath', 'db', '--bind_ip', '127.0.0.1', '--port', `${port}`, '--nounixsocket'];
  const mongod = spawn('sh', [...under('-Sn 1024'), ...args], {
    cwd: folder,
    env: {
      PATH: `${dirname(await ensureProgram('mongodb'))}:/usr/bin:/bin`,
      TMPDIR: folder,
      MONGODB_REPLICA_KEY: 'k'.repeat(64),
    },
    stdio: 'ignore',
  });
  onTestFinished(async () => void (mongod.kill('SIGKILL') && (await once(mongod, 'exit'))));
  const uriOf = (login: string, db: string): string =>
    `mongodb://${login}127.0.0.1:${port}/${db}?directConnection=true`;
  const command = (uri: string, db: string, body: object) =>
    withClient(uri, (client) => client.db(db).command(body));
  const [anonymous, root, uri] = [
    uriOf('', 'admin'),
    uriOf('root:r@', 'admin'),
    uriOf('perennial:p@', 'perennial'),
  ];

  // The commands of setup.js, which needs mongosh.
  const patiently = { timeout: 60_000, interval: 250 };
  await vi.waitFor(() => command(anonymous, 'admin', { replSetInitiate: {} }), patiently);
  await vi.waitFor(
    () => command(anonymous, 'admin', { createUser: 'root', pwd: 'r', roles: ['root'] }),
    patiently,
  );
  await command(root, 'perennial', { createUser: 'perennial', pwd: 'p', roles: ['readWrite'] });
  expect(await serverHost(uri)).toBeUndefined();
  const privileges = [{ resource: { cluster: true }, actions: ['hostInfo', 'getParameter'] }];
  await command(root, 'admin', { createRole: 'readServerSettings', privileges, roles: [] });
  await command(root, 'perennial', {
    grantRolesToUser: 'perennial',
    roles: [{ role: 'readServerSettings', db: 'admin' }],
  });

  expect((await serverHost(uri))?.maxOpenFiles).toBeGreaterThanOrEqual(4_096);
  expect(
    await command(uri, 'admin', { getParameter: 1, minSnapshotHistoryWindowInSeconds: 1 }),
  ).toMatchObject({ minSnapshotHistoryWindowInSeconds: 3_600 });
  await setUpStore(uri);
  const env = {
    MONGODB_URI: uri,
    PERENNIAL_MASTER_KEY: filledIn.PERENNIAL_MASTER_KEY,
    AUDIT_ANCHORS: 'anchors',
  };
  const options = { cwd: folder, env, file: 'a.backup', log: () => {}, signal: new AbortController().signal };
  const { documents, takenAt } = await backup(options);
  expect(await lastBackupAt(uri)).toBe(Date.parse(takenAt));
  expect(await restore(options)).toMatchObject({ documents });
});
