import { entryPoint } from '../here.ts';
import type { ChildSpec } from './supervised.ts';

const programIndex = ({ args }: ChildSpec): number => args.findIndex((arg) => !arg.startsWith('--'));

/**
 * Runs the Node programs `guests` in the process of `host`, with its name, flags, environment and log. The first one to
 * exit ends them all, so none of them may need an orderly shutdown.
 */
export const shareProcess = (host: ChildSpec, guests: ChildSpec[]): ChildSpec => {
  const all = [...guests, host];
  return {
    ...host,
    args: [
      ...host.args.slice(0, programIndex(host)),
      entryPoint('packages/devstack/src/process/shared-main.ts'),
      ...all.map((spec) => JSON.stringify(spec.args.slice(programIndex(spec)))),
    ],
    ready: async () => (await Promise.all(all.map((spec) => spec.ready()))).every(Boolean),
  };
};
