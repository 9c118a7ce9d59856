import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { daemonBinary } from '../setup/daemons.mjs';
import { ensureProgramForAll } from './reachable.ts';

test('PostgreSQL in a private home folder is installed again, and works for another user', async () => {
  const root = mkdtempSync('/tmp/reachable-');
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [home, shared, data] = ['home', 'shared', 'data'].map((name) => join(root, name));
  const own = daemonBinary(home, 'postgres');
  mkdirSync(dirname(own), { recursive: true });
  writeFileSync(own, '', { mode: 0o755 });
  chmodSync(root, 0o777);
  expect(await ensureProgramForAll('postgres', home, shared)).toBe(own);

  chmodSync(home, 0o700);
  const initdb = join(dirname(await ensureProgramForAll('postgres', home, shared)), 'initdb');
  const nobody = process.getuid() === 0 ? { uid: 65_534, gid: 65_534 } : {};
  const options = { ...nobody, cwd: root, env: { LC_ALL: 'C' }, encoding: 'utf8' };
  expect(execFileSync(initdb, ['-D', data, '--auth=reject', '--no-sync'], options)).toContain('Success');
}, 300_000);
