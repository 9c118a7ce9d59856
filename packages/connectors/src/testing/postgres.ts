import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync } from 'node:fs';
import { chown, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { ensureProgram } from '@perennial/devstack/programs';
import { underVitest } from '@perennial/testkit/env';
import { onFreePort } from './free-port.ts';
import { quickVerifier } from './scram.ts';
import { fromTemplate } from './template.ts';

export type TestPostgres = {
  url: string;
  /** SIGKILL to the server, and a new start on the same files. What has to survive it needs `-c fsync=on`. */
  crash: () => Promise<void>;
  stop: () => Promise<void>;
};

/** A killed server's children notice late that it is gone, and until then no server can start on its files. */
const restartWithinMs = 60_000;
const password = 'site-password';

/** PostgreSQL refuses to run as root, so root runs it as `nobody`. */
const account = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;
const runIn = (home: string) => ({ ...account, cwd: home, env: { LC_ALL: 'C.UTF-8' } });

const initialise = async (postgres: string, home: string): Promise<void> => {
  await writeFile(join(home, 'password'), underVitest ? quickVerifier(password) : password);
  const login = ['--username=site', '--auth=password', '--pwfile=password'];
  const args = ['--pgdata=data', '--encoding=UTF8', '--no-sync', ...login];
  await fromTemplate(
    `${basename(join(postgres, '..', '..'))}-${process.getuid?.()}${underVitest ? '-quick' : ''}`,
    join(home, 'data'),
    () => promisify(execFile)(join(dirname(postgres), 'initdb'), args, runIn(home)),
  );
};

/** Resolves when the server accepts connections; rejects with its log when it exits first. */
const launch = (postgres: string, home: string, args: readonly string[]): Promise<ChildProcess> =>
  new Promise((resolve, reject) => {
    const server = spawn(postgres, args, { ...runIn(home), stdio: ['ignore', 'ignore', 'pipe'] });
    const shutDown = () => server.kill('SIGQUIT');
    process.once('exit', shutDown);
    let log = '';
    server.stderr.on('data', (chunk: Buffer) => {
      log = `${log}${chunk}`.slice(-2_000);
      if (log.includes('database system is ready to accept')) resolve(server);
    });
    server.once('error', reject).once('close', () => {
      process.off('exit', shutDown);
      reject(new Error(`PostgreSQL failed to start: ${log}`));
    });
  });

const end = async (server: ChildProcess, signal: NodeJS.Signals): Promise<void> => {
  if (server.kill(signal)) await once(server, 'exit');
};

/** Unlike `rename`, it crosses file systems and keeps the owner. */
const move = (from: string, to: string) => promisify(execFile)('mv', [from, to]);

const startOn = async (
  port: number,
  flags: readonly string[],
  program?: string,
  kept?: string,
): Promise<TestPostgres> => {
  const postgres = program ?? (await ensureProgram('postgres'));
  const home = await mkdtemp(join(tmpdir(), 'perennial-pg-'));
  if (account) await chown(home, account.uid, account.gid);
  const data = join(home, 'data');
  const remove = async (): Promise<void> => {
    if (kept && existsSync(data)) await move(data, kept);
    await rm(home, { recursive: true, force: true });
  };
  const settings = ['listen_addresses=127.0.0.1', 'unix_socket_directories=', 'fsync=off'];
  // For the roles that tests create. Another program may be older than this setting.
  if (underVitest && program === undefined) settings.push('scram_iterations=1');
  const args = ['-D', 'data', '-p', `${port}`, ...settings.flatMap((one) => ['-c', one]), ...flags];
  const start = () => launch(postgres, home, args);
  let server = await (kept && existsSync(kept) ? move(kept, data) : initialise(postgres, home))
    .then(start)
    .catch(async (error: unknown) => {
      await remove();
      throw error;
    });
  return {
    url: `postgres://site:${password}@127.0.0.1:${port}/postgres`,
    crash: async () => {
      await end(server, 'SIGKILL');
      for (const until = Date.now() + restartWithinMs; ; await wait(100))
        try {
          server = await start();
          return;
        } catch (error) {
          if (Date.now() > until) throw error;
        }
    },
    stop: async () => {
      await end(server, 'SIGINT');
      await remove();
    },
  };
};

/**
 * A PostgreSQL server in a temporary folder, downloaded when first needed. `flags` are the server's own, for example
 * `-c wal_level=logical`. Rejects with the end of the server's log when it cannot be started.
 */
export const startPostgres = (flags: readonly string[] = [], program?: string): Promise<TestPostgres> =>
  onFreePort((port) => startOn(port, flags, program));

/**
 * A server whose files wait in the folder `kept` while it is stopped. It runs in a temporary folder all the same, because
 * `nobody` may be unable to enter that one.
 */
export const startKeptPostgres = (
  kept: string,
  port: number,
  flags: readonly string[],
): Promise<TestPostgres> => startOn(port, flags, undefined, kept);

/** The folder of the newest PostgreSQL that the system has installed. */
export const systemPostgres: string | undefined = globSync('/usr/lib/postgresql/*/bin/postgres')
  .map((program) => dirname(program))
  .toSorted()
  .at(-1);

/** Like `startPostgres`, in the version of the system's `pg_dump`. */
export const startSystemPostgres = (flags: readonly string[] = []): Promise<TestPostgres> => {
  if (systemPostgres === undefined)
    throw new Error('PostgreSQL is not installed; install the package postgresql');
  return onFreePort((port) => startOn(port, flags, join(systemPostgres, 'postgres')));
};
