/** `perennial backup` and `restore` against `mongodump` and `mongorestore`, each as a process of its own on one server. */
import { execFile } from 'node:child_process';
import { rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { environment } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { ensureProgram } from '@perennial/devstack/programs';
import { openStore } from '@perennial/features/open-store';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { seedTickets } from '../console/seed.ts';
import { type Measured, type Part, runParts, type Say } from '../part.ts';

type World = { stack: TestStack; tools: string };
type Run = { seconds: number; megabytes: number };

/** Makes the CLI print its peak resident memory in kB when it exits. */
const reportMemory =
  'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))';

const timed = async (file: string, args: string[], env = environment): Promise<Run> => {
  const began = performance.now();
  const { stderr } = await promisify(execFile)(file, args, { env });
  return {
    seconds: (performance.now() - began) / 1_000,
    megabytes: Number(stderr.trim().split('\n').at(-1)) / 1_024,
  };
};

const backupAndRestore: Part<World> = async ({ stack: { ready, dir, masterKey }, tools }, reps, say) => {
  const [ours, theirs] = [join(dir, 'perennial.backup'), join(dir, 'mongodump.archive')];
  const env = {
    MONGODB_URI: ready.mongodb,
    PERENNIAL_MASTER_KEY: Buffer.from(masterKey).toString('base64'),
    AUDIT_ANCHORS: join(dir, 'anchors'),
  };
  const perennial = (command: string, ...flags: string[]): Promise<Run> =>
    timed(
      process.execPath,
      ['--import', reportMemory, join(rootOf(), 'packages/cli/bin/perennial.mjs'), command, ours, ...flags],
      env,
    );
  const mongo = (tool: string, archive: string, ...args: string[]): Promise<Run> =>
    timed(join(tools, tool), ['--quiet', `--uri=${ready.mongodb}`, `--archive=${archive}`, ...args]);
  const pairs: Record<'backup' | 'restore', { ours: Run; theirs: Run }[]> = { backup: [], restore: [] };
  const gzipped = join(dir, 'mongodump.archive.gz');
  const withGzip: { ratio: number; seconds: number }[] = [];
  for (let rep = 1; rep <= reps; rep += 1) {
    // Alternating, so that neither always meets the cache as the other has left it.
    const pair = async (a: () => Promise<Run>, b: () => Promise<Run>) =>
      rep % 2 === 1 ? { ours: await a(), theirs: await b() } : { theirs: await b(), ours: await a() };
    await rm(ours, { force: true });
    const dumps = await pair(
      () => perennial('backup'),
      () => mongo('mongodump', theirs),
    );
    pairs.backup.push(dumps);
    const { seconds } = await mongo('mongodump', gzipped, '--gzip');
    withGzip.push({ ratio: dumps.ours.seconds / seconds, seconds });
    pairs.restore.push(
      await pair(
        () => perennial('restore', '--no-copy'),
        () => mongo('mongorestore', theirs, '--drop'),
      ),
    );
    say(`backup and restore: ${rep} of ${reps}`);
  }
  return [
    ...Object.entries(pairs).flatMap(([name, runs]) => [
      resultOf(
        `${name}_ratio`,
        runs.map((run) => run.ours.seconds / run.theirs.seconds),
        'x',
        { op: '<=', target: 1.5 },
      ),
      resultOf(
        `${name}_time`,
        runs.map((run) => run.ours.seconds),
        's',
      ),
      resultOf(
        `${name}_baseline_time`,
        runs.map((run) => run.theirs.seconds),
        's',
      ),
      resultOf(
        `${name}_memory`,
        runs.map((run) => run.ours.megabytes),
        'MB',
        { op: '<', target: 300 },
      ),
    ]),
    resultOf(
      'backup_gzip_ratio',
      withGzip.map(({ ratio }) => ratio),
      'x',
    ),
    resultOf(
      'backup_gzip_baseline_time',
      withGzip.map(({ seconds }) => seconds),
      's',
    ),
    resultOf('backup_gzip_baseline_size', [(await stat(gzipped)).size / 1e6], 'MB'),
    resultOf('backup_size', [(await stat(ours)).size / 1e6], 'MB'),
    resultOf('backup_baseline_size', [(await stat(theirs)).size / 1e6], 'MB'),
  ];
};

export const backup = async (reps: number, say: Say, tickets: number): Promise<Measured> => {
  const tools = dirname(await ensureProgram('mongoTools'));
  const stack = await startStack();
  try {
    const store = openStore({ uri: stack.ready.mongodb });
    await store.ensureIndexes();
    await seedTickets(store, tickets);
    await store.close();
    say(`${tickets} tickets seeded`);
    return await runParts({ backupAndRestore }, { stack, tools }, reps, say);
  } finally {
    await stack.stop();
  }
};
