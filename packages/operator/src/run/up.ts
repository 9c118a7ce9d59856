/** `perennial up`: the local stack, after checking the settings that the user gave. */

import { resolve } from 'node:path';
import { type Environment, environment } from '@perennial/devstack/env';
import { defaultDataDir } from '@perennial/devstack/here';
import { OptionError, portBaseOf } from '@perennial/devstack/options';
import { up } from '@perennial/devstack/up';
import { faultsOf, processNames } from './processes.ts';

export type UpFlags = {
  data?: string;
  portBase?: string;
  demo?: boolean;
  stories: boolean;
  runs?: boolean;
  fresh?: boolean;
  detach?: boolean;
};

/** Settings that are missing are no fault here: the stack supplies them. */
export const givenFaults = (env: Environment): string[] => {
  const faults = processNames.flatMap((name) => faultsOf(name, env));
  return [...new Set(faults.filter(({ name }) => env[name]).map(({ line }) => line))];
};

/** Returns the exit code: 2 for an invalid option or setting. */
export const upCommand = async (
  flags: UpFlags,
  cwd: string,
  say: (line: string) => void,
): Promise<number> => {
  const faults = givenFaults(environment);
  let portBase: number | undefined;
  try {
    portBase = portBaseOf(flags.portBase, environment);
  } catch (error) {
    if (!(error instanceof OptionError)) throw error;
    faults.push(error.message);
  }
  for (const fault of faults) say(fault);
  if (faults.length > 0) return 2;
  const dir = resolve(cwd, flags.data || environment.PERENNIAL_DATA || defaultDataDir(cwd));
  const { demo, stories, runs, detach, fresh = false } = flags;
  await up({ dir, portBase, demo, stories, runs, detach, fresh }, environment);
  return Number(process.exitCode ?? 0);
};
