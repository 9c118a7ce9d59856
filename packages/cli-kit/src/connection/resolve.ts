import { resolve } from 'node:path';
import { usage } from '../failure.ts';
import type { Io } from '../io.ts';
import { t } from '../language.ts';
import { findLocalStack, type LocalStack, readLocalStack } from './ready-file.ts';
import { savedSession } from './session-file.ts';

export type ServiceName = 'intake' | 'reporting' | 'notification';

/** As given on the command line. */
export type ConnectionFlags = {
  intake?: string;
  reporting?: string;
  notification?: string;
  key?: string;
  /** Data folder of a local stack. */
  data?: string;
  /** The role whose demo key is used if no key is given. */
  as?: string;
};

export type Connection = { base: string; key: string };

/** A folder that was named is never replaced by another stack nearby. */
const localStack = (flags: ConnectionFlags, io: Io): LocalStack | undefined => {
  const data = flags.data ?? io.settings.data;
  return data === undefined ? findLocalStack(io.cwd) : readLocalStack(resolve(io.cwd, data));
};

/** A flag wins over the environment, so `--data` hides the addresses in PERENNIAL_INTAKE and its siblings. */
const knownAddress = (name: ServiceName, flags: ConnectionFlags, io: Io): string | undefined =>
  flags[name] ?? (flags.data === undefined ? io.settings[name] : undefined) ?? localStack(flags, io)?.[name];

const demoKey = (stack: LocalStack | undefined, as: string): string => {
  const keys = new Map(Object.entries(stack?.keys ?? {}));
  if (!stack || keys.size === 0) throw usage(t('connection.noKey'));
  const key = keys.get(as);
  if (key) return key;
  throw usage(t('connection.unknownRole', { file: stack.file, as, roles: [...keys.keys()].join(', ') }));
};

/** A service's URL from the command line, else the environment, else the local stack. */
export const addressOf = (name: ServiceName, flags: ConnectionFlags, io: Io): string => {
  const base = knownAddress(name, flags, io);
  if (base && URL.canParse(base) && /^https?:$/.test(new URL(base).protocol)) return base;
  const data = flags.data ?? io.settings.data;
  if (!base && data !== undefined) throw usage(t('connection.notRunning', { data }));
  throw usage(
    base ? t('connection.invalidUrl', { base }) : t('connection.noUrl', { name }),
    t('connection.giveUrl', { name, variable: `PERENNIAL_${name.toUpperCase()}` }),
  );
};

/** A session at intake is valid for every service. */
const sessionToken = (flags: ConnectionFlags, io: Io): string | undefined => {
  if (io.settings.configDir === undefined) return undefined;
  const intake = knownAddress('intake', flags, io);
  return intake ? savedSession(io.settings.configDir, intake)?.token : undefined;
};

/** The key comes from the command line, else the environment, else `perennial login`, else the local stack. */
export const connectionTo = (name: ServiceName, flags: ConnectionFlags, io: Io): Connection => {
  const base = addressOf(name, flags, io);
  // `--as` overrides the environment and the saved session.
  const given =
    flags.key ?? (flags.as === undefined ? (io.settings.key ?? sessionToken(flags, io)) : undefined);
  return { base, key: given ?? demoKey(localStack(flags, io), flags.as ?? 'agent') };
};
