/** What `perennial serve` starts, decided before anything starts. */
import type { Environment } from '@perennial/devstack/env';
import { localUrl } from '@perennial/devstack/given';
import { OptionError, portBaseOf } from '@perennial/devstack/options';
import { consoleProxyEnv } from '@perennial/devstack/services';
import { defaultAnchors } from '@perennial/intake/env';
import { defaultPortBase, faultsOf, type ProcessName, processes, processNames } from './processes.ts';

export type Planned = { name: ProcessName; env: Record<string, string> & { PORT: string } };

const nonEmpty = (env: Environment): Record<string, string> =>
  Object.fromEntries(Object.entries(env).flatMap(([name, value]) => (value ? [[name, value]] : [])));

const planAll = (base: number, given: Record<string, string>): Planned[] => {
  const portOf = (name: ProcessName): number => base + processes[name].offset;
  const urlOf = (name: ProcessName): string => localUrl(portOf(name), given.HOST);
  const local = {
    intake: urlOf('intake'),
    notification: urlOf('notification'),
    reporting: urlOf('reporting'),
  };
  const defaults = {
    CONSOLE_URL: urlOf('console'),
    INTAKE_URL: local.intake,
    NOTIFICATION_URL: local.notification,
    REPORTING_URL: local.reporting,
    // Intake has this default itself; the workers must use the same folder.
    ...(given.MONGODB_URI && !given.AUDIT_ANCHORS_URI
      ? { AUDIT_ANCHORS: defaultAnchors(given.MONGODB_URI, given) }
      : {}),
    AUDIT_SEALER: 'worker',
    ...consoleProxyEnv(local, given),
  };
  return processNames.map((name) => ({ name, env: { ...defaults, ...given, PORT: `${portOf(name)}` } }));
};

/** `faults` has one line for each invalid or missing setting of any planned process. */
export const planServe = (
  which: ProcessName | 'all',
  env: Environment,
): { planned: Planned[]; faults: string[] } => {
  const given = nonEmpty(env);
  const faults: string[] = [];
  const baseOf = (): number => {
    try {
      return portBaseOf(undefined, given) ?? defaultPortBase;
    } catch (error) {
      if (!(error instanceof OptionError)) throw error;
      faults.push(`setting ${error.message}`);
      return defaultPortBase;
    }
  };
  const planned =
    which === 'all'
      ? planAll(baseOf(), given)
      : [{ name: which, env: { PORT: `${defaultPortBase + processes[which].offset}`, ...given } }];
  for (const one of planned) faults.push(...faultsOf(one.name, one.env).map(({ line }) => line));
  return { planned, faults: [...new Set(faults)] };
};
