import { spawn } from 'node:child_process';
import { homedir } from 'node:os';
import { msg } from '@perennial/messages/message';
import { SiteUnavailable } from '../errors.ts';
import type { Shell } from './port.ts';
import { sendProgram } from './send.ts';
import { textTail } from './tail.ts';

const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Relative entries are dropped: they would find programs in the site's folder. */
const pathOf = (first: string): string =>
  [...new Set(`${first}:${systemPath}`.split(':'))].filter((one) => one.startsWith('/')).join(':');

/**
 * The machine this process runs on. Nothing of the process's own environment is handed on: it holds secrets.
 * `path` is searched before the system's folders.
 */
export const localShell = (path = ''): Shell => ({
  run: (program, { signal, beat }) =>
    new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const child = spawn('/bin/sh', ['-s'], {
        cwd: '/',
        env: { PATH: pathOf(path), HOME: homedir(), LANG: 'C.UTF-8' },
        // A separate process group: it misses our signals and can be killed as a whole.
        detached: true,
      });
      const [stdout, stderr] = [textTail(), textTail()];
      const onAbort = (): void => {
        if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, 'SIGKILL');
        reject(signal.reason);
      };
      signal.addEventListener('abort', onAbort, { once: true });
      child.stdout.on('data', (chunk: Buffer) => {
        stdout.add(chunk);
        beat?.();
      });
      child.stderr.on('data', stderr.add);
      // It may end before it has read everything.
      child.stdin.on('error', () => undefined);
      sendProgram(program, child.stdin, reject);
      child.once('error', (error) =>
        reject(new SiteUnavailable(msg('site.noShell', { detail: error.message }), error)),
      );
      child.once('close', (exitCode, by) => {
        signal.removeEventListener('abort', onAbort);
        if (exitCode === null) reject(new SiteUnavailable(msg('site.shellKilled', { signal: String(by) })));
        else resolve({ exitCode, stdout: stdout.read(), stderr: stderr.read() });
      });
    }),
  close: async () => undefined,
});
