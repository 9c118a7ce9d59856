import { expect } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { button, longWait, openForm, pick, sign, startWork } from './steps.ts';
import { sites, type World } from './world.ts';

export const version = 'V8.2 SP1';

export const publishRelease = async ({ page }: World): Promise<void> => {
  await page.getByRole('link', { name: '新建版本' }).click();
  await button(page, '保存草稿').waitFor();
  await fillIn(page.locator('#content'), {
    产品: 'erp',
    版本: version,
    可升级的起始版本: '*',
    中文标题: '批次效期',
    中文发布说明: '按效期先出。',
  });
  await button(page, '保存草稿').click();
  const form = await openForm(page, '发布');
  await fillIn(form, { 原因: '测试通过' });
  await submit(form);
};

/** Both sites are connected, and `amendContract` has shortened the notice. */
export const completeUpgrade = async (world: World): Promise<void> => {
  const { page, erp, inspect } = world;
  await startWork(world, '版本升级');
  await page.getByText('产品还没有已发布的版本').waitFor();
  await inspect('upgrade-prerequisites');
  await publishRelease(world);
  await startWork(world, '版本升级');
  const form = await openForm(page, '生成草稿');
  await form.getByRole('combobox', { name: '预演站点' }).click();
  await page.getByRole('option', { name: sites.staging.name }).waitFor();
  await expect.poll(() => page.getByRole('option').allTextContents()).toEqual([sites.staging.name]);
  await page.getByRole('option').click();
  await pick(form, '版本', version);
  await fillIn(form, { 原因: '启用批次效期管理', 影响: '停机约五分钟' });
  await submit(form);
  await fillIn(page, { 观察期: '1s' });
  await button(page, '检查').click();
  await page.getByText(/^0 个错误/).waitFor();
  await inspect('upgrade-plan');
  await button(page, '启动升级').click();
  await page.waitForURL(/U-\d+/);
  await sign(world, /^U-\d+\.plan/, 'qa', 'customer-owner');
  const run = `/v1/upgrades/${/U-\d+/.exec(page.url())}`;
  await expect
    .poll(() => world.call('GET', run), { ...longWait, interval: 1_000 })
    .toMatchObject({ state: 'closed' });
  expect([await erp.versionOf('production'), await erp.versionOf('staging')]).toEqual([version, version]);
};
