import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { environment } from '../env.ts';

/** A file of the example: the product file, the release, the plan. */
export const exampleFile = (name: string): string =>
  fileURLToPath(new URL(`../../tryton/${name}`, import.meta.url));

export type RunOptions = { cwd?: string; env?: Record<string, string>; input?: string };

/** Returns what the program printed. Rejects with the end of its output if it fails. */
export const run = (
  program: string,
  args: readonly string[],
  { cwd, env, input }: RunOptions = {},
): Promise<string> =>
  new Promise((resolve, reject) => {
    const options = { cwd, env: { ...environment, ...env }, maxBuffer: 2 ** 26 };
    const child = execFile(program, args, options, (error, stdout, stderr) => {
      if (error)
        reject(new Error(`${program} failed (${error.code}):\n${`${stdout}${stderr}`.slice(-6_000)}`));
      else resolve(stdout);
    });
    child.stdin?.end(input);
  });
