/** Has this machine's bash parse a script without running any of it. */
import { execFile } from 'node:child_process';

export type Syntax = { state: 'valid' } | { state: 'invalid' | 'unchecked'; detail: string };

export const checkSyntax = (script: string): Promise<Syntax> =>
  new Promise((resolve) => {
    if (script.includes('\0')) return resolve({ state: 'invalid', detail: 'NUL character' });
    const options = { env: { PATH: '/usr/local/bin:/usr/bin:/bin', LC_ALL: 'C' }, timeout: 10_000 };
    // With -n, a script's own `shopt -s extglob` would not take effect.
    execFile('bash', ['--norc', '-n', '-O', 'extglob', '-c', '--', script], options, (error, _, stderr) => {
      const [first = ''] = stderr.split('\n');
      if (!error) resolve({ state: 'valid' });
      else if (typeof error.code === 'number')
        resolve({ state: 'invalid', detail: first.replace(/^bash: (-c: )?/, '') });
      else resolve({ state: 'unchecked', detail: `bash: ${error.code ?? error.signal}` });
    });
  });
