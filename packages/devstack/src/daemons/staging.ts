/** The PostgreSQL behind `staging: {connection: built-in}`. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chown, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { Place } from '../place.ts';
import type { ChildSpec } from '../process/supervised.ts';
import { ensureProgram } from '../programs.ts';
import { ensureProgramForAll } from './reachable.ts';

export const stagingFolder = 'staging';
const passwordFile = 'perennial-password';

const run = promisify(execFile);
const env = { LC_ALL: 'C' };

/** PostgreSQL refuses to run as root, so root runs it as `nobody`. */
const account = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;
/** `nobody` may not pass through the data folder, but can use the working directory that it was given. */
const data = ['-D', account ? '/proc/self/cwd' : '.'];

/** The superuser gets no password, so it cannot log in. The folder appears only once it is complete. */
const initialise = async (postgres: string, folder: string): Promise<void> => {
  const cwd = `${folder}.part`;
  await rm(cwd, { recursive: true, force: true });
  await mkdir(cwd, { mode: 0o700 });
  if (account) await chown(cwd, account.uid, account.gid);
  const options = { ...account, cwd, env };
  await run(
    join(dirname(postgres), 'initdb'),
    [...data, '--username=postgres', '--encoding=UTF8', '--auth=reject'],
    options,
  );
  const password = randomBytes(32).toString('hex');
  const creating = run(postgres, ['--single', ...data, '-c', 'exit_on_error=on', 'postgres'], options);
  creating.child.stdin?.end(`CREATE ROLE perennial LOGIN CREATEDB CREATEROLE PASSWORD '${password}'\n`);
  await creating;
  await writeFile(join(cwd, 'pg_hba.conf'), 'host all all 127.0.0.1/32 scram-sha-256\n', { flush: true });
  await writeFile(join(cwd, passwordFile), password, { mode: 0o600, flush: true });
  if (account) await chown(join(cwd, passwordFile), account.uid, account.gid);
  await rename(cwd, folder);
};

const settings = [
  'listen_addresses=127.0.0.1',
  'unix_socket_directories=',
  'max_connections=200',
  // An error can quote a customer's values, which must not outlast the run in a log.
  'log_min_messages=log',
];

/** Downloads the program and creates the data folder if they are missing. */
export const prepareStaging = async (
  place: Place,
  port: number,
): Promise<{ spec: ChildSpec; url: string }> => {
  const postgres = account
    ? await ensureProgramForAll('postgres', place.root, '/var/cache/perennial-staging')
    : await ensureProgram('postgres', place.root);
  const folder = join(place.dir, stagingFolder);
  if (!existsSync(folder)) await initialise(postgres, folder);
  const password = await readFile(join(folder, passwordFile), 'utf8');
  const probe = ['-h', '127.0.0.1', '-p', `${port}`, '-U', 'perennial'];
  return {
    url: `postgres://perennial:${password}@127.0.0.1:${port}/postgres`,
    spec: {
      name: 'staging',
      command: postgres,
      args: [...data, '-p', `${port}`, ...settings.flatMap((one) => ['-c', one])],
      env,
      account,
      cwd: folder,
      log: join(place.dir, 'log', 'staging.log'),
      graceMs: 15_000,
      ready: () => run(join(dirname(postgres), 'pg_isready'), probe, { env }).then(() => true),
    },
  };
};
