/** `perennial serve`: production processes, configured by environment variables alone. */
import { accessSync, constants, mkdirSync } from 'node:fs';
import { answersReady } from '@perennial/devstack/daemons/probe';
import { type Environment, environment } from '@perennial/devstack/env';
import { localUrl } from '@perennial/devstack/given';
import { entryPoint } from '@perennial/devstack/here';
import { services } from '@perennial/devstack/services';
import { defaultAnchors } from '@perennial/intake/env';
import { OperatorFailure } from '../failure.ts';
import { runGroup } from './group.ts';
import { type Planned, planServe } from './plan.ts';
import { type ProcessName, processes } from './processes.ts';

const nodeArguments = (name: ProcessName): string[] =>
  services
    .filter((one) => one.name === processes[name].service)
    .flatMap(({ nodeArgs = [], main }) => [...nodeArgs, entryPoint(main)]);

/** Without a writable folder, intake would run with anchors that never reach the disk. */
const anchorFaults = (env: Environment, warn: (line: string) => void): string[] => {
  if (!env.MONGODB_URI || (env.AUDIT_ANCHORS_URI && !env.AUDIT_ANCHORS)) return [];
  const folder = env.AUDIT_ANCHORS || defaultAnchors(env.MONGODB_URI, env);
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
  } catch (error) {
    return [
      `setting AUDIT_ANCHORS: needs a writable folder (${error instanceof Error ? error.message : error})`,
    ];
  }
  if (!env.AUDIT_ANCHORS)
    warn(
      `warning: AUDIT_ANCHORS is not set, so audit anchors are written to ${folder}; that folder must be persistent`,
    );
  return [];
};

const memberOf = ({ name, env }: Planned) => ({
  name,
  args: nodeArguments(name),
  env,
  url: localUrl(Number(env.PORT), env.HOST),
  ready: () => answersReady(Number(env.PORT), env.HOST),
});

/** Returns the exit code: 2 for invalid settings. A single process replaces this one, so it never returns. */
export const serve = async (
  which: ProcessName | 'all',
  say: (line: string) => void,
  env: Environment = environment,
): Promise<number> => {
  const { planned, faults } = planServe(which, env);
  if (planned.some(({ name }) => name === 'intake' || (name === 'worker' && env.AUDIT_SEALER === 'worker')))
    faults.push(...anchorFaults(env, say));
  if (faults.length > 0) {
    for (const fault of faults) say(fault);
    say('remedy: correct these environment variables; .env.example in the package explains each one');
    return 2;
  }
  const members = planned.map(memberOf);
  const [only] = members;
  if (which === 'all' || !only) return runGroup(members, say);
  if (!process.execve)
    throw new OperatorFailure('`perennial serve` needs Linux or macOS', 'on Windows, use WSL 2');
  return process.execve(process.execPath, [process.execPath, ...only.args], only.env);
};
