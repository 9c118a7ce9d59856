import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { expect, test } from 'vitest';

test('the year demo escalates a late drill, and closes with evidence of every service', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [
    join(rootOf(), 'examples/scenarios/src/year/main.ts'),
  ]);
  expect(stdout).toMatch(/Recovery drill, due ([\d-]+): escalated[\s\S]*Recovery drill, due \1: done late/);
  expect(stdout).toMatch(/Renewal, due [\d-]+: done/);
  expect(stdout).toContain('The year is closed');
  expect(stdout).not.toMatch(/ {2}0$/m);
});
