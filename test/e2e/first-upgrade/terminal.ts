/** Runs the CLI at a real terminal, in Chinese, and answers its questions. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { environment } from '@perennial/devstack/env';
import { cliPath } from '@perennial/testkit/programs';
import { expect, onTestFinished, vi } from 'vitest';

const inTerminal = 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))';

/** `dialogue`: pairs of a question's words and its answer, or a function that returns it. Returns all output. */
export const atTerminal = async ({ cwd, data }, line, dialogue = [], exitCode = 0) => {
  const child = spawn('python3', ['-c', inTerminal, process.execPath, cliPath, ...line.split(' ')], {
    cwd,
    env: { PATH: environment.PATH, HOME: cwd, LANG: 'zh_CN.UTF-8', PERENNIAL_DATA: data },
  });
  onTestFinished(() => void child.kill());
  const closed = once(child, 'close');
  let [output, answered] = ['', 0];
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output += stripVTControlCharacters(text);
  });
  const isAsking = () => output.slice(answered).endsWith(': ');
  const settled = () => vi.waitUntil(() => isAsking() || child.exitCode !== null, { timeout: 120_000 });
  for (const [question, answer] of dialogue) {
    await settled();
    expect(output.split('\n').at(-1), output).toContain(question);
    const text = typeof answer === 'function' ? await answer() : answer;
    answered = output.length;
    child.stdin.write(`${text}\r`);
  }
  await settled();
  expect(child.exitCode, output).toBe(exitCode);
  await closed;
  return output;
};
