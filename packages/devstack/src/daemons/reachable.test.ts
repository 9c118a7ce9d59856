import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { reachableByAll } from './reachable.ts';

test('a program is copied out of a private home folder, and used in place elsewhere', async () => {
  const root = mkdtempSync('/tmp/reachable-');
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [home, shared] = [join(root, 'home'), join(root, 'shared')];
  const program = join(home, 'postgres-18', 'bin', 'postgres');
  mkdirSync(join(program, '..'), { recursive: true });
  writeFileSync(program, 'program');
  for (const folder of [root, home]) chmodSync(folder, 0o755);
  expect(await reachableByAll(program, shared)).toBe(program);

  chmodSync(home, 0o700);
  const copy = await reachableByAll(program, shared);
  expect([copy, readFileSync(copy, 'utf8')]).toEqual([
    join(shared, 'postgres-18', 'bin', 'postgres'),
    'program',
  ]);
});
