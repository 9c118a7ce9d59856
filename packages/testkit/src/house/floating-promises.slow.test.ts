import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { expect, onTestFinished, test } from 'vitest';

const source = `const open = () => ({ tickets: { drop: async (): Promise<void> => {} } });
export const drop = (tickets: ReturnType<typeof open>['tickets']): void => {
  tickets.drop();
};`;

test('the lint finds an unawaited call of a repository whose type is derived', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'perennial-lint-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  copyFileSync(join(rootOf(), '.oxlintrc.json'), join(cwd, '.oxlintrc.json'));
  symlinkSync(join(rootOf(), 'node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'drop.ts'), source);
  const { status, stdout } = spawnSync('node_modules/.bin/oxlint', ['drop.ts'], { cwd, encoding: 'utf8' });
  expect([status, stdout]).toEqual([1, expect.stringContaining('no-floating-promises')]);
});
