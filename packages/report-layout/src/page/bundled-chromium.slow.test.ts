import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';

const script = `
  import { openPrinter } from ${JSON.stringify(join(import.meta.dirname, 'printer.ts'))};
  const printer = openPrinter();
  process.stdout.write((await printer.print('<p>a</p>')).slice(0, 4));
  await printer.close();`;

test('a second process prints while the first is still unpacking the browser', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'unpack-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const print = async () =>
    (
      await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], {
        env: { TMPDIR: folder },
      })
    ).stdout;
  const first = print();
  await expect.poll(() => existsSync(join(folder, 'fonts'))).toBe(true);
  expect(await Promise.all([first, print()])).toEqual(['%PDF', '%PDF']);
}, 180_000);
