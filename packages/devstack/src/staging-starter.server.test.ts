import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { rootOf } from './here.ts';
import { randomBase, wantedPorts } from './ports.ts';
import { newFamily } from './process/family.ts';
import { programPath } from './programs.ts';
import { stagingStarter } from './staging-starter.ts';

const post = (url: string) => fetch(url, { method: 'POST' });
const psql = (url: string, sql: string): string =>
  execFileSync(join(dirname(programPath('postgres')), 'psql'), ['-XAtc', sql, url], {
    encoding: 'utf8',
  }).trim();

test('the staging server starts when asked, reports a failure, and keeps its data', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'starter-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const port = wantedPorts(await randomBase()).staging;
  const running = async (work: (url: string) => Promise<void>): Promise<void> => {
    const family = newFamily(dir, false);
    const starter = await stagingStarter(family, { root: rootOf(), dir, env: {} }, port, () => {});
    await work(starter.url).finally(() => starter.close().then(family.stop));
  };
  await running(async (url) => {
    const folder = join(dir, 'staging');
    expect((await post(`${url}x`)).status).toBe(404);
    expect(existsSync(folder)).toBe(false);
    mkdirSync(folder);
    expect((await post(url)).status).toBe(503);
    rmSync(folder, { recursive: true });
    psql(await (await post(url)).text(), 'CREATE DATABASE kept');
  });
  await running(async (url) => {
    const kept = new URL('/kept', await (await post(url)).text());
    expect(psql(kept.href, 'SHOW is_superuser')).toBe('off');
  });
});
