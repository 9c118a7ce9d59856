import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median, resultOf } from '@perennial/testkit/bench/statistics';
import { installInto, pack, userEnv } from '@perennial/testkit/installed';
import { type Measured, type Part, runParts, type Say } from '../part.ts';

const msOf = (args: string[]): number => {
  const began = performance.now();
  execFileSync(process.execPath, args, { env: userEnv(), stdio: 'ignore' });
  return performance.now() - began;
};

/** Each run is the median of alternating pairs, so that a change of load affects both sides. */
const help: Part<string> = async (bin, reps) => {
  const ratio = (): number => msOf([bin, '--help']) / msOf(['-e', '0']);
  const runs = Array.from({ length: reps }, () => median(Array.from({ length: 11 }, ratio)));
  return [resultOf('help_node_ratio', runs, 'x', { op: '<=', target: 3 })];
};

/** The installed `perennial --help` against `node -e 0`. */
export const cli = async (reps: number, say: Say): Promise<Measured> => {
  const folder = mkdtempSync(join(tmpdir(), 'bench-cli-'));
  try {
    say('packing and installing');
    const bin = await installInto(join(folder, 'project'), await pack(folder));
    return await runParts({ help }, bin, reps, say);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};
