import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SiteUnavailable } from '../errors.ts';
import { localShell } from '../shell/local.ts';
import { parseFacts } from './facts.ts';
import { journalTarget } from './open.ts';
import { programOf } from './program.ts';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'perennial-journal-'));
});
afterEach(() => rm(folder, { recursive: true }));

const signal = AbortSignal.timeout(60_000);
const question = { script: 'echo here', planHash: '', env: {}, timeoutMs: 30_000 };
const targetAt = (path: string, facts?: string) =>
  journalTarget(localShell(), { folder: path, env: {}, secrets: [], facts });

test('a truncated program does not run', async () => {
  const program = programOf({ folder, env: { A: "it's" } }, ['ask', '5', 'echo "$A" >ran']);
  const cuts = Array.from({ length: 20 }, (_, i) => program.length - 2 - i * Math.floor(program.length / 25));
  for (const cut of cuts) spawnSync('/bin/sh', ['-s'], { input: program.slice(0, cut) });
  expect(await readdir(folder)).toEqual([]);
  spawnSync('/bin/sh', ['-s'], { input: program });
  expect(existsSync(join(folder, 'ran'))).toBe(true);
});

test('scripts search the given path before the system’s, unless their env sets PATH', async () => {
  await writeFile(join(folder, 'uname'), '#!/bin/sh\necho own', { mode: 0o755 });
  const outputOf = async (path: string, env = {}) => {
    const target = journalTarget(localShell(path), { folder, env, secrets: [] });
    return JSON.stringify(await target.ask({ ...question, script: 'uname' }, { signal }));
  };
  expect(await outputOf(folder)).toContain('own');
  expect(await outputOf(folder, { PATH: '/usr/bin:/bin' })).toContain('Linux');
  expect(await outputOf('.:')).toContain('Linux');
});

test('reports a missing or unwritable folder', async () => {
  const absent = targetAt(join(folder, 'absent')).ask(question, { signal });
  await expect(absent).rejects.toThrow(SiteUnavailable);
  await expect(absent).rejects.toThrow('no such folder');
  // Permissions do not stop root, so a file takes the journal folder's place.
  await writeFile(join(folder, '.perennial'), '');
  await chmod(join(folder, '.perennial'), 0o400);
  await expect(targetAt(folder).ask(question, { signal })).rejects.toThrow('the journal cannot be written');
});

test('a version query that times out is retryable, not a missing version', async () => {
  await expect(targetAt(folder, 'echo version=1.0.0; timeout 0.1 sleep 9').facts({ signal })).rejects.toThrow(
    SiteUnavailable,
  );
  expect(await targetAt(folder, 'echo version=1.0.0; false').facts({ signal })).toMatchObject({
    version: '1.0.0',
  });
});

test.each([
  ['compose exec -T erp true', 'compose exec -e PERENNIAL_MARK -T erp true'],
  [
    'compose -f exec.yaml --project-name erp run --rm erp run',
    /^compose .* erp run -e PERENNIAL_MARK --rm erp run$/,
  ],
  ['run --rm image exec', 'run -e PERENNIAL_MARK --rm image exec'],
  ['container exec erp true', 'container exec -e PERENNIAL_MARK erp true'],
  ['compose up --detach run', 'compose up --detach run'],
  ['ps "a b"', 'ps a b'],
])('docker %s: what begins in a container is known as a part of its step', async (typed, called) => {
  const bin = join(folder, 'bin');
  await mkdir(bin);
  await writeFile(join(bin, 'docker'), '#!/bin/sh\necho "$*"\n', { mode: 0o755 });
  const env = { PATH: `${bin}:/usr/bin:/bin` };
  const target = journalTarget(localShell(), { folder, env, secrets: [] });
  const { output } = await target.ask({ ...question, script: `docker ${typed}` }, { signal });
  expect(output.trim()).toEqual(typeof called === 'string' ? called : expect.stringMatching(called));
});

test('parses facts line by line and ignores other lines', () => {
  expect(parseFacts('free=1024\nversion=1.2.0\r\nhello\nbackup=2026-01-05T02:00:00Z\nversion=1.2.1')).toEqual(
    {
      version: '1.2.1',
      freeBytes: 1_024,
      backupAt: Date.parse('2026-01-05T02:00:00Z'),
    },
  );
  expect(parseFacts('free=much\nversion=\nbackup=yesterday')).toEqual({});
});
