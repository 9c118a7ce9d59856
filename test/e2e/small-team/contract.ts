import { fillIn, submit } from '../console/setup.ts';
import { button, openCustomer, openForm, pick } from './steps.ts';
import { customer, type World } from './world.ts';

/** Among other terms, it cuts the notice of upgrades to a second. */
export const amendContract = async (world: World): Promise<void> => {
  const { page, inspect } = world;
  const form = page.locator('#content');
  await openCustomer(world);
  await page.getByRole('region', { name: '合同' }).getByRole('link', { name: customer.name }).click();
  await button(page, '修订').click();
  await page.getByRole('menuitem', { name: '全部条款或上传文件' }).click();
  await button(form, '服务计划').click();
  await pick(form, '灾备演练 · 频率', '每半年');
  await pick(form, '功能版本 · 单位', '秒');
  await fillIn(form, { 年费: '120000', 各站点目标: '99.5', 功能版本: '1' });
  const response = form.getByRole('group', { name: 'P1 1' });
  await button(response, '添加上报规则').click();
  await pick(response, '上报给', '张敏');
  await button(form, '添加调整项').click();
  await fillIn(form.getByRole('group', { name: '调整项 1' }), { 中文名称: '人工成本', 调整比例: '2' });
  await inspect('contract');
  const review = await openForm(page, '核对');
  for (const name of [/每月 99.5%/, /灾备演练 › 频率.*每半年/, /用时达 80%：张敏/, /年费调整 › 人工成本/])
    await review.getByRole('row', { name }).waitFor();
  await inspect('contract-review');
  await fillIn(review, { 原因: '按补充协议修订' });
  await submit(review);
};
