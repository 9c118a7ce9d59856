/** Work that begins on the customer's page and continues in the inbox. */
import { expect } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { button, menuEntry, openForm, openFromInbox, pick, sign, startWork } from './steps.ts';
import { customer, sites, type World } from './world.ts';

/** With two sites, the standard contract and its owner. */
export const addCustomer = async (world: World): Promise<void> => {
  const { visits, owner, inspect } = world;
  const page = await visits.become('administrator');
  await visits.open('/inbox');
  await menuEntry(page, '客户').click();
  const form = await openForm(page, '新增客户');
  await fillIn(form, {
    客户名称: customer.name,
    首个站点: sites.production.name,
    '(ID|编号|编码)': customer.id,
  });
  await pick(form, '服务套餐', '标准');
  await submit(form);
  await page.getByRole('link', { name: customer.name }).click();
  await fillIn(await openForm(page, '新增站点'), {
    名称: sites.staging.name,
    '(ID|编号|编码)': sites.staging.id,
  });
  await form.getByRole('checkbox', { name: '预演环境' }).check();
  await submit(form);
  await fillIn(await openForm(page, '新增用户'), { 姓名: '马丽', 邮箱: owner.address });
  await pick(form, '角色', '客户负责人');

  await form.locator('button[type=submit]').click();
  await button(form, '完成').click();
  await page.getByRole('region', { name: '联系人' }).getByText('客户负责人').waitFor();
  await inspect('new-customer');
};

export const answerQuestion = async ({ visits, inspect }: World): Promise<void> => {
  const title = '怎么导出盘点表';
  let page = await visits.become('customer-owner');
  await visits.open('/');
  await page.getByRole('link', { name: '提交工单' }).click();
  const form = page.locator('#content form');
  await fillIn(form, { 标题: title, '(问题)?描述': '月底要交给财务。' });
  await form.getByRole('checkbox', { name: '更多' }).check();
  await form.getByText('咨询', { exact: true }).click();
  await pick(form, '模块', '库存');
  await form.locator('button[type=submit]').click();
  await page.getByRole('heading', { name: title }).waitFor();

  page = await visits.become('administrator');
  await visits.open('/inbox');
  await page.getByRole('link', { name: title }).click();
  await page.getByRole('textbox', { name: '回复' }).fill('在盘点单页面右上角点“导出”。');
  await button(page, '回复并解决').click();
  await page.getByRole('article').filter({ hasText: '已答复并解决' }).waitFor();
  await inspect('answered-question');
};

/** There is no course yet. */
export const completeTraining = async (world: World): Promise<void> => {
  const { page, visits, inspect } = world;
  const form = page.getByRole('dialog');
  const title = '库存盘点';
  await startWork(world, '培训');
  await form.getByRole('link', { name: '请先新建课程' }).click();
  await fillIn(form, { 标题: title, '(ID|编号|编码)': 'stocktake' });
  await submit(form);
  await page.getByRole('heading', { name: title }).waitFor();
  await startWork(world, '培训');
  await pick(form, '课程', title);
  await pick(form, '学员', '马丽');
  // This minute in the browser's time zone, because results can be recorded only once a session has begun.
  await fillIn(form, {
    开始时间: new Date().toLocaleString('sv', { timeZone: 'Asia/Shanghai' }).slice(0, 16).replace(' ', 'T'),
  });
  await inspect('plan-session');
  await submit(form);

  const phone = await visits.become('customer-owner');
  await phone.setViewportSize({ width: 390, height: 844 });
  await visits.open('/');
  await phone.getByRole('region', { name: '近期安排' }).getByRole('link', { name: title }).waitFor();
  await inspect('portal');

  await visits.become('lead');
  await visits.open('/inbox');
  await page.getByRole('link', { name: title }).click();
  await fillIn(await openForm(page, '登记成绩'), { 马丽: '92' });
  await submit(form);
  await page.getByText('合格', { exact: true }).waitFor();
  await inspect('session');
};

export const completeCustomization = async (world: World): Promise<void> => {
  const { page, inspect } = world;
  const form = page.getByRole('dialog');
  await startWork(world, '定制开发');
  await fillIn(form, { 标题: '标签增加效期', 需求说明: '外箱标签打印失效日期。' });
  await submit(form);
  await openFromInbox(page, 'CU-1001', '评估工作量');
  const dueOn = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
  await fillIn(await openForm(page, '提交评估'), {
    工时: '8',
    交付日期: dueOn,
    产品: 'erp',
    范围: '修改标签模板。',
  });
  await submit(form);
  await sign(world, /^CU-1001/, 'customer-owner');
  await openFromInbox(page, 'CU-1001', '交付');
  await fillIn(await openForm(page, '交付'), { 交付内容: '新的标签模板。' });
  await submit(form);
  await sign(world, /^CU-1001/, 'customer-owner');
  await page.getByText('验收时间').waitFor();
  await inspect('customization');
};

export const snoozeByKeyboard = async ({ page, call, inspect }: World): Promise<void> => {
  const title = '报表增加批号';
  await page.getByRole('heading', { name: '待办', exact: true }).waitFor();
  await call('POST', '/v1/customizations', { site: sites.production.id, title, description: '出库报表' });
  const link = page.getByRole('link', { name: title });
  await link.waitFor();
  await inspect('inbox');
  await button(page, `推迟：${title}`).press('Enter');
  await page.getByRole('menuitem', { name: '一周后' }).press('Enter');
  await link.waitFor({ state: 'detached' });
  await page.getByRole('radio', { name: '已推迟' }).press('Space');
  await link.waitFor();
};

export const findByKeyboard = async ({ page, inspect }: World): Promise<void> => {
  for (const [typed, path] of [
    ['hc-1001', '/health-checks/HC-1001'],
    ['监控', '/prevention?tab=monitors'],
    ['达医疗', `/customers/${customer.id}`],
  ]) {
    await page.locator('h1').waitFor();
    await page.keyboard.press('Control+k');
    const palette = page.getByRole('dialog');
    await palette.getByRole('textbox').fill(typed);
    await palette.locator('[data-selected]', { hasText: typed }).waitFor();
    await inspect('palette');
    await page.keyboard.press('Enter');
    await page.waitForURL((url) => url.href.endsWith(path));
    await palette.waitFor({ state: 'detached' });
  }
  const timeline = page.getByRole('region', { name: '动态' });
  for (const no of ['T', 'HC', 'DR', 'TS', 'CU', 'M', 'U'])
    await expect.poll(() => timeline.textContent()).toContain(`${no}-1001`);
  await inspect('customer');
};
