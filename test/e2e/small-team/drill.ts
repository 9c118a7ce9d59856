import { expect } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { button, haveChecksSigned, pick, sign, startWork } from './steps.ts';
import { sites, type World } from './world.ts';

/** The production site has no backup policy yet. */
export const completeDrill = async (world: World): Promise<void> => {
  const { page, erp, inspect } = world;
  const form = page.getByRole('dialog');
  await startWork(world, '灾备演练');
  await form.getByText(`${sites.production.name}：还没有备份策略`).waitFor();
  await inspect('drill-prerequisites');
  await form.getByRole('link', { name: '设置备份策略' }).click();
  await fillIn(form, { 临时目录: erp.scratch });
  await pick(form, '备份类型', 'pg_dump');
  await fillIn(form, { 转储文件: erp.dump });
  await button(form, '添加校验').click();
  await fillIn(form.getByRole('group', { name: '数据校验 1' }), {
    名称: '库存完整',
    '返回 true': 'SELECT count(*) = 4 FROM stock',
  });
  await inspect('backup-policy');
  await button(form, '设置策略').click();
  await form.getByText(/^curl /).waitFor();
  await page.keyboard.press('Escape');
  await form.waitFor({ state: 'detached' });
  await haveChecksSigned(world);

  await startWork(world, '灾备演练');
  await submit(form);
  await sign(world, /^DR-\d+\.restore/, 'customer-owner');
  await sign(world, /^DR-\d+\.report/, 'lead', 'administrator');
  await page.getByRole('row', { name: /报告签署.*已批准/ }).waitFor();
  await expect.poll(() => world.call('GET', '/v1/drills')).toMatchObject({ items: [{ state: 'passed' }] });
};
