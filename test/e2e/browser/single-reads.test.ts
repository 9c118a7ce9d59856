import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { expect, onTestFinished, test } from 'vitest';

const rejected = [
  "expect(await page.getByRole('banner').textContent()).toBe('a');",
  "expect(await link.getAttribute('href'), 'the link').toBe('/');",
  "expect((await field.inputValue()).trim()).not.toBe('');",
  'expect([1, await rows.count()]).toEqual([1, 0]);',
  'expect.soft(await button.isVisible()).toBe(true);',
];
const accepted = [
  'await expect.poll(() => rows.count()).toBe(0);',
  'await expect.poll(async () => [await rows.count()]).toEqual([0]);',
  'await page.goto(await field.inputValue());',
  'expect(await rows.countDocuments()).toBe(0);',
  'expect(await response.text()).toBe(await field.inputValue());',
];

test('lint rejects an assertion on a single read of a page', () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-lint-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const file of ['biome.json', '.gitignore', 'test/e2e/browser/single-reads.grit'])
    cpSync(join(rootOf(), file), join(dir, file));
  const lines = [...rejected, ...accepted];
  writeFileSync(join(dir, 'test/e2e/sample.ts'), lines.join('\n'));

  const biome = join(rootOf(), 'node_modules/@biomejs/biome/bin/biome');
  const { status, stdout } = spawnSync(process.execPath, [biome, 'lint', '--reporter=github', 'test'], {
    cwd: dir,
    encoding: 'utf8',
  });
  const reported = [...stdout.matchAll(/,line=(\d+),.*reads the page only once/g)];
  expect(reported.map(([, line]) => lines[Number(line) - 1])).toEqual(rejected);
  expect(status).toBe(1);
});
