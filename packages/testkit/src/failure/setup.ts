/** For every test file: a failed test keeps its evidence, and a process that is left behind fails the file. */
import { basename } from 'node:path';
import { afterAll, afterEach } from 'vitest';
import { markChildren } from '../env.ts';
import { saveEvidence } from './evidence.ts';
import { endLeftovers } from './leftovers.ts';

const mark = markChildren();

/** Ctrl-C does not reach the servers that run in sessions of their own. */
const interrupt = (): void => void endLeftovers(mark, 0).finally(() => process.kill(process.pid, 'SIGKILL'));
process.once('SIGINT', interrupt);

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail')
    await saveEvidence(`${basename(task.file.name)} ${task.name}`, task.result.errors);
});

afterAll(async () => {
  const left = await endLeftovers(mark, 30_000);
  process.off('SIGINT', interrupt);
  if (left.length > 0)
    throw new Error(
      `the file left processes behind:\n${left.map(({ command }) => `  ${command}`).join('\n')}`,
    );
});
