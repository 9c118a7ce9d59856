import type { Environment } from './env.ts';

export type StartOptions = {
  /** First port of the block; console sits here, daemons at +400 and up. */
  portBase?: number;
  /** Wipe data before starting. Default false. */
  fresh: boolean;
  /** Seed the demo. Absent: only into a local store that holds no real vendor. */
  demo?: boolean;
  /** Return once the stack is up, and leave it running. */
  detach?: boolean;
  /** Tickets with a past in the demo; it takes most of the time of a start. Default true. */
  stories: boolean;
  /** Real migrations and upgrades in the demo, made after the start. Default: as `stories`. */
  runs?: boolean;
  /** Data folder. Default PERENNIAL_DATA, else `.devstack`. */
  dir?: string;
};

export class OptionError extends Error {}

const asPort = (text: string, name: string): number => {
  const port = Number(text);
  if (!Number.isInteger(port) || port < 1024 || port > 64_000)
    throw new OptionError(`${name} must be a whole number from 1024 to 64000, not '${text}'`);
  return port;
};

/** PORT is the console's port, and so the first of the block, unless the flag is given. @throws OptionError */
export const portBaseOf = (flag: string | undefined, env: Environment): number | undefined => {
  if (flag !== undefined) return asPort(flag, '--port-base');
  return env.PORT ? asPort(env.PORT, 'PORT') : undefined;
};
