import { entryPoint } from '../here.ts';
import type { ChildSpec } from './supervised.ts';

export type SharedProgram = { path: string; args: string[]; port?: string | undefined };

const programIndex = ({ args }: ChildSpec): number => args.findIndex((arg) => !arg.startsWith('--'));

const programOf = (spec: ChildSpec): SharedProgram => {
  const [path = '', ...args] = spec.args.slice(programIndex(spec));
  return { path, args, port: spec.env.PORT };
};

/**
 * Runs the Node programs `guests` in the process of `host`, with its name, flags, log and environment, except `PORT`.
 * A program must read its settings while it loads, and leave the exit to `onShutdown`.
 */
const shareProcess = (host: ChildSpec, guests: ChildSpec[]): ChildSpec => {
  const all = [host, ...guests];
  return {
    ...host,
    guests: guests.map(({ name }) => name),
    args: [
      ...host.args.slice(0, programIndex(host)),
      // Notification needs it, and it costs the others nothing.
      '--expose-gc',
      entryPoint('packages/devstack/src/process/shared-main.ts'),
      ...all.map((spec) => JSON.stringify(programOf(spec))),
    ],
    // They start in order, so asking the last one first leaves the others undisturbed until then.
    ready: async () => {
      for (const spec of all.toReversed()) if (!(await spec.ready())) return false;
      return true;
    },
  };
};

/** glibc would raise this threshold at the first large block that is freed, and then keep the memory of the start. */
export const compactEnv = { MALLOC_MMAP_THRESHOLD_: '131072' };

const httpServices = ['intake', 'notification', 'reporting', 'console'];

/**
 * Puts the HTTP services and the viewers into one process, where they load their common modules once. A process has only
 * one tracer, so with tracing the viewers alone join the console.
 */
export const compacted = (services: ChildSpec[], viewers: ChildSpec[]): ChildSpec[] => {
  const isTraced = services.some(({ env }) => env.OTEL_EXPORTER_OTLP_ENDPOINT);
  const sharing = services.filter(({ name }) =>
    isTraced ? name === 'console' : httpServices.includes(name),
  );
  const [host, ...guests] = [...sharing, ...viewers];
  const alone = services.filter((spec) => !sharing.includes(spec));
  const processes = host ? [shareProcess(host, guests), ...alone] : alone;
  return processes.map((spec) => ({ ...spec, env: { ...compactEnv, ...spec.env } }));
};
