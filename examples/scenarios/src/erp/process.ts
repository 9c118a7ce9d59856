/** The running server of a site: started so that it stays, and found again by what it is rather than by its number. */
import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { setTimeout as rest } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { endProcess } from '@perennial/devstack/process/end';
import { type Identity, identify, isRunning } from '@perennial/devstack/process/identity';
import { environment } from '../env.ts';
import type { Place, Site } from './place.ts';

export type Health = { version: string; closed: boolean; busy: number };

const isHealth = (value: unknown): value is Health =>
  typeof value === 'object' && value !== null && 'version' in value && 'busy' in value;

const isStarting = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'starting' in value;

const ask = async (port: number): Promise<unknown> => {
  try {
    const response = await fetch(`http://127.0.0.1:${port}/health`, { signal: AbortSignal.timeout(5_000) });
    return await response.json();
  } catch {
    return undefined;
  }
};

/** Undefined while it does not answer, or not well. */
export const healthOf = async (port: number): Promise<Health | undefined> => {
  const health = await ask(port);
  return isHealth(health) ? health : undefined;
};

const isIdentity = (value: unknown): value is Identity =>
  typeof value === 'object' && value !== null && 'pid' in value && 'started' in value;

const known = async (place: Place): Promise<Identity | undefined> => {
  const noted: unknown = JSON.parse(await readFile(place.at('server.json'), 'utf8').catch(() => 'null'));
  return isIdentity(noted) ? noted : undefined;
};

export const stopServer = async (place: Place): Promise<void> => {
  const server = await known(place);
  if (server) await endProcess(server, 5_000);
  await rm(place.at('server.json'), { force: true });
};

const main = fileURLToPath(new URL('./main.ts', import.meta.url));
const patienceMs = 50_000;
/** Answers that it is not ready yet. Counted, not timed: on a busy machine it says so less often, and has longer for it. */
const mostStarting = 20;

/** Resolves once the installed version is ready. Rejects where it gets up but not ready, does not answer, or ends. */
export const startServer = async ({ place, database, port }: Site): Promise<void> => {
  const version = await place.version();
  if ((await healthOf(port))?.version === version) return;
  await stopServer(place);
  const log = openSync(place.at('server.log'), 'a');
  const child = spawn(process.execPath, [main, 'serve'], {
    cwd: place.at(),
    detached: true,
    stdio: ['ignore', log, log],
    env: { ...environment, ERP_DATABASE_URL: database, ERP_PORT: String(port) },
  });
  closeSync(log);
  const server = identify(child.pid ?? 0);
  if (!server) throw new Error('the server did not start; see server.log');
  await writeFile(place.at('server.json'), JSON.stringify(server));
  child.unref();
  let starting = 0;
  for (const until = Date.now() + patienceMs; Date.now() < until; await rest(50)) {
    const seen = await ask(port);
    if (isHealth(seen) && seen.version === version) return;
    if (isStarting(seen)) starting += 1;
    if (starting > mostStarting) throw new Error(`${version} is up, but does not get ready`);
    if (!isRunning(server)) throw new Error('the server ended; see server.log');
  }
  throw new Error(`${version} does not answer after ${patienceMs / 1_000} s`);
};
