/** A newcomer's first five minutes: `npm start`, its link, and the tour with its real runs, across a restart. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { readReady } from '@perennial/devstack/ready';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { openDesk } from '../browser/open.ts';

const dir = mkdtempSync(join(tmpdir(), 'perennial-tour-'));
const npm = (script: string, ...args: string[]) =>
  promisify(execFile)('npm', [script, '--', '--data', dir, ...args], { cwd: rootOf() });

afterAll(async () => {
  await npm('stop');
  rmSync(dir, { recursive: true });
}, 60_000);

const eventually = (path: string) =>
  expect.poll(
    async () => {
      const { intake, keys } = readReady(dir);
      return (
        await fetch(`${intake}/v1/${path}`, { headers: { Authorization: `Bearer ${keys.lead}` } })
      ).json();
    },
    { timeout: 400_000, interval: 2_000 },
  );

test('the visitor signs a cutover and an upgrade, and one site rolls back', async () => {
  const flags = ['--detach', '--port-base', `${await randomBase()}`];
  const { stdout } = await npm('start', ...flags);
  await eventually('migrations/M-1002').toMatchObject({ outcome: 'closed' });
  await eventually('upgrades/U-1002').toMatchObject({ outcome: 'closed', sites: { done: 2 } });
  await npm('stop');
  await npm('start', ...flags);

  const { page, faults, close } = await openDesk('zh-CN');
  onTestFinished(close);
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const visit = async (name: string, url: RegExp): Promise<void> => {
    await button(name).and(page.locator('[aria-busy=false]')).click();
    await page.waitForURL(url);
  };
  const sign = async (): Promise<void> => {
    await button('下一步').click();
    await button('自动填写').click();
    await expect
      .poll(() => page.getByRole('textbox', { name: '动态验证码' }).inputValue(), { timeout: 60_000 })
      .not.toBe('');
    await button(/^签署$/).click();
    await page.getByText(/^您已签署/).waitFor();
  };

  await page.goto(/http\S+demo#\w+/.exec(stdout)[0]);
  await button('从这里开始').click();
  await visit('响应 P1', /tickets\/T-/);
  await button('确认接单').click();

  await visit('签署割接', /approvals/);
  await sign();
  await visit('观察站点回退', /upgrades/);
  await page.locator('a[href^="/approvals/U-1001"]').first().click();
  await sign();
  await eventually('migrations/M-1001').toMatchObject({ phase: 'hypercare' });
  await eventually('upgrades/U-1001').toMatchObject({ sites: { 'done': 1, 'rolled-back': 1 } });

  const [tab] = await Promise.all([page.context().waitForEvent('page'), button('Temporal UI').click()]);
  await tab.getByText('upgrade/demo-vendor/U-1001').first().waitFor();
  await visit('查看合同年度', /contract-years\/acme/);
  await button('收起导览').click();
  await page.reload();
  await button('演示导览').waitFor();
  expect(faults).toEqual([]);
}, 1_200_000);
