/** Runs the commands of the guide to the demo, as they are printed. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { expect, onTestFinished, test } from 'vitest';
import { commandsOf } from '../guides/commands.ts';

test('each command finds the demo and its data', { timeout: 600_000 }, async () => {
  // Inside the clone, where `npx` finds the command.
  const dir = await mkdtemp(join(rootOf(), '.devstack', 'guides-'));
  const shell = async (line) => {
    const script = `export PERENNIAL_DATA=${dir} XDG_CONFIG_HOME=${dir}/config LANG=C.UTF-8\n${line}`;
    return (await promisify(execFile)('bash', ['-c', script], { cwd: dir })).stdout;
  };
  onTestFinished(async () => {
    await shell('npm stop');
    await rm(dir, { recursive: true });
  }, 60_000);
  await shell(`npm start -- --no-runs --detach --port-base ${await randomBase()}`);

  const outputs = [];
  // The live board runs until Ctrl-C.
  const interrupted = (line) => `timeout -s INT 20 ${line}\n[ $? = 124 ]`;
  for (const { line } of commandsOf('demo'))
    outputs.push(await shell(line.includes(' watch ') ? interrupted(line) : line));
  const expected = [/T-10\d\d/, /T-1001/, /拣货/, /T-10\d\d/, /acme-service/];
  expect(outputs).toEqual(expected.map((words) => expect.stringMatching(words)));
});
