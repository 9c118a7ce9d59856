import { parseArgs } from 'node:util';
import { type Environment, npmSwitches } from './env.ts';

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

export const usage =
  'npm start -- [--data DIR] [--port-base N] [--fresh] [--demo | --no-demo] [--no-stories] [--no-runs] [--detach]';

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

const parse = (argv: string[]) => {
  try {
    return parseArgs({
      args: argv,
      allowPositionals: true,
      allowNegative: true,
      options: {
        'port-base': { type: 'string' },
        'fresh': { type: 'boolean' },
        'demo': { type: 'boolean' },
        'stories': { type: 'boolean' },
        'runs': { type: 'boolean' },
        'detach': { type: 'boolean' },
        'data': { type: 'string' },
        'dir': { type: 'string' },
      },
    });
  } catch (error) {
    throw new OptionError(`${error instanceof Error ? error.message : error}\nusage: ${usage}`);
  }
};

/**
 * Arguments win over npm's switches. `npm start --port-base 5000` (without `--`) reaches us as the switch
 * `port_base=true` and a bare `5000`; npm writes an empty string for `--no-demo`.
 */
export const readOptions = (argv: string[], env: Environment): StartOptions => {
  const { values, positionals } = parse(argv);
  const npm = npmSwitches(env);
  const bare = npm.portBase === 'true' ? positionals.shift() : undefined;
  if (positionals.length > 0) throw new OptionError(`unexpected '${positionals[0]}'\nusage: ${usage}`);
  if (npm.portBase === 'true' && bare === undefined) throw new OptionError('--port-base needs a number');
  const base = portBaseOf(values['port-base'] ?? bare ?? (npm.portBase || undefined), env);
  const dir = values.data ?? values.dir ?? env.PERENNIAL_DATA;
  const demo = values.demo ?? (npm.demo === undefined ? undefined : !['', 'false'].includes(npm.demo));
  return {
    ...(base === undefined ? {} : { portBase: base }),
    ...(dir ? { dir } : {}),
    ...(demo === undefined ? {} : { demo }),
    ...(values.detach ? { detach: true } : {}),
    ...(values.runs === false ? { runs: false } : {}),
    fresh: values.fresh ?? npm.fresh === 'true',
    stories: values.stories ?? true,
  };
};

/** The arguments that start the same stack in the foreground. */
export const argumentsOf = ({ dir, portBase, fresh, demo, stories, runs }: StartOptions): string[] => [
  ...(dir === undefined ? [] : ['--data', dir]),
  ...(portBase === undefined ? [] : ['--port-base', `${portBase}`]),
  ...(demo === undefined ? [] : [demo ? '--demo' : '--no-demo']),
  ...(runs === false ? ['--no-runs'] : []),
  fresh ? '--fresh' : '--no-fresh',
  stories ? '--stories' : '--no-stories',
];
