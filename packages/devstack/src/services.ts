/** The Node processes of Perennial and what each is told. They share one environment; only PORT differs. */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { answersReady } from './daemons/probe.ts';
import type { Environment } from './env.ts';
import type { Given } from './given-settings.ts';
import { entryPoint, installed } from './here.ts';
import type { Place } from './place.ts';
import type { PortName, Ports } from './ports.ts';
import type { ChildSpec } from './process/supervised.ts';
import type { Addresses } from './ready.ts';

export type NodeProcess = {
  name: PortName;
  main: string;
  nodeArgs?: readonly string[];
  args?: readonly string[];
};

/** Rows go through a copy as bytes outside the heap: only a collection frees them. A parallel one would wait for a free core. */
export const copyArgs: readonly string[] = [
  '--max-semi-space-size=2',
  '--heap-growing-percent=25',
  '--no-parallel-scavenge',
];

/** In the order of starting. */
export const services: NodeProcess[] = [
  // With V8's defaults, the garbage of a large ticket import doubles its memory. In a smaller young generation, the objects
  // of concurrent requests survive, and cause full collections. A parallel one would wait for a free core.
  {
    name: 'intake',
    main: 'services/intake/src/main.ts',
    nodeArgs: ['--max-semi-space-size=8', '--heap-growing-percent=25', '--no-parallel-scavenge'],
  },
  // Mail passes through as bytes outside the heap, which only a collection frees.
  {
    name: 'notification',
    main: 'services/notification/src/main.ts',
    nodeArgs: ['--max-semi-space-size=2', '--heap-growing-percent=20', '--expose-gc'],
  },
  // A report over a year of tickets leaves much garbage.
  {
    name: 'reporting',
    main: 'services/reporting/src/main.ts',
    nodeArgs: ['--max-semi-space-size=8', '--heap-growing-percent=25'],
  },
  { name: 'console', main: 'services/console/src/main.ts', nodeArgs: ['--max-semi-space-size=4'] },
  // With V8's defaults, the garbage of 4,000 monitors doubles its memory.
  {
    name: 'worker',
    main: 'workflows/worker/src/main.ts',
    nodeArgs: ['--max-semi-space-size=8', '--heap-growing-percent=25'],
  },
  { name: 'copyWorker', main: 'workflows/worker/src/copy-main.ts', nodeArgs: copyArgs },
];

export const serviceEnv = (
  local: Addresses,
  localTemporal: boolean,
  { host = '127.0.0.1', urls }: Given = {},
): Record<string, string> => {
  const a = { ...local, ...urls };
  return {
    HOST: host,
    MONGODB_URI: a.mongodb,
    TEMPORAL_ADDRESS: localTemporal ? a.temporal.replace('localhost', '127.0.0.1') : a.temporal,
    TEMPORAL_NAMESPACE: a.namespace,
    TEMPORAL_UI_URL: a.temporalUi,
    SMTP_URL: a.smtp,
    INTAKE_URL: a.intake,
    NOTIFICATION_URL: a.notification,
    REPORTING_URL: a.reporting,
    CONSOLE_URL: a.console,
    MAIL_URL: a.mailUi,
  };
};

/**
 * How the console reaches services that start with it. It forwards to them directly, since a public URL may lead back to
 * the console or not resolve here. The secret lets them believe the client addresses that it forwards.
 */
export const consoleProxyEnv = (
  local: Pick<Addresses, 'intake' | 'notification' | 'reporting'>,
  env: Environment,
): Record<string, string> => ({
  PROXY_SECRET: env.PROXY_SECRET || randomBytes(32).toString('base64url'),
  INTAKE_INTERNAL_URL: env.INTAKE_INTERNAL_URL || local.intake,
  NOTIFICATION_INTERNAL_URL: env.NOTIFICATION_INTERNAL_URL || local.notification,
  REPORTING_INTERNAL_URL: env.REPORTING_INTERNAL_URL || local.reporting,
});

/** Defaults for every Node process of a stack. `root` is where its programs are kept. */
export const nodeEnv = (root: string): Record<string, string> => ({
  // glibc would keep freed memory in a separate arena for each thread.
  MALLOC_ARENA_MAX: '2',
  // Saves a checkout the time and memory of the type stripper. The package has no types, so there it only costs memory.
  ...(installed ? {} : { NODE_COMPILE_CACHE: join(root, '.devstack', 'compiled') }),
});

export const serviceSpec = (
  process_: NodeProcess,
  place: Place,
  ports: Ports,
  env: Record<string, string>,
): ChildSpec => ({
  name: process_.name,
  command: process.execPath,
  args: [...(process_.nodeArgs ?? []), entryPoint(process_.main), ...(process_.args ?? [])],
  env: {
    LOG_LEVEL: 'info',
    ...nodeEnv(place.root),
    ...place.env,
    ...env,
    PORT: `${ports[process_.name]}`,
  },
  // Relative paths in the user's settings refer to the folder that they started in.
  cwd: process.cwd(),
  log: join(place.dir, 'log', `${process_.name}.log`),
  graceMs: 12_000,
  ready: () => answersReady(ports[process_.name], env.HOST),
});
