/** Runs the real pip and py-rattler. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { environment } from '../env.ts';

const run = promisify(execFile);
const folder = mkdtempSync(join(tmpdir(), 'downloads-'));
afterAll(() => rmSync(folder, { recursive: true }));

test("pip accepts py-rattler's wheel for Linux on Arm", async () => {
  const args = '-m pip download --no-deps --require-hashes --platform manylinux_2_28_aarch64'.split(' ');
  await run('python3', [...args, '-d', folder, '-r', join(import.meta.dirname, 'rattler.requirements.txt')]);
  expect(readdirSync(folder).join()).toContain('aarch64.whl');
});

test('MongoDB is looked up at PERENNIAL_CONDA_MIRROR, with no fallback', async () => {
  const paths: string[] = [];
  const mirror = createServer((request, response) => {
    paths.push(request.url ?? '');
    response.writeHead(404).end();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void mirror.close());
  await once(mirror, 'listening');
  const url = `http://127.0.0.1:${(mirror.address() as AddressInfo).port}/cloud/conda-forge`;
  const script = "import('./install.mjs').then((setUp) => setUp.installProgram(process.argv[1], 'mongodb'))";
  const options = { cwd: import.meta.dirname, env: { ...environment, PERENNIAL_CONDA_MIRROR: url } };
  await expect(run(process.execPath, ['-e', script, folder], options)).rejects.toThrow('no build of MongoDB');
  expect(paths).toContainEqual(expect.stringMatching(/^\/cloud\/conda-forge\/.+\/repodata/));
});
