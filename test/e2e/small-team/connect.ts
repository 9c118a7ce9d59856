import { join } from 'node:path';
import { expect } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { button, haveChecksSigned, openForm, openSite, pick } from './steps.ts';
import { sites, type World } from './world.ts';

const defineProduct = async ({ page, inspect }: World): Promise<void> => {
  const form = await openForm(page, '定义产品');
  await fillIn(form, {
    名称: '华信 ERP',
    查询版本: 'cat VERSION',
    停止服务: 'rm -f running',
    启动服务: 'touch running',
    安装版本: 'echo "$PERENNIAL_TO" > VERSION',
    本站点的当前版本: '8.1',
  });
  await inspect('product');
  await submit(form);
};

/** Enrols the production site's agent, defines the product, and ends with a site test without failures. */
export const connectByAgent = async (world: World): Promise<void> => {
  const { page, erp, inspect } = world;
  await openSite(world);
  await page.getByRole('region', { name: '服务准备情况' }).waitFor();
  await inspect('site');
  await page.getByRole('link', { name: '接入 ERP' }).first().click();
  await button(page, '定义产品').waitFor();
  await inspect('connect');
  const form = await openForm(page, '登记站点代理');
  await fillIn(form, {
    'ERP 访问地址': erp.url,
    工作目录: erp.folderOf('production'),
    只读账号连接串: erp.readerOf('production'),
    数据库所有者连接串: erp.urlOf('production'),
  });
  const request = page.waitForRequest((one) => one.url().endsWith('/v1/agents') && one.method() === 'POST');
  await button(form, '登记站点代理').click();
  expect((await request).postData()).not.toContain('password');
  await form.getByText('node perennial-site-agent.mjs agent.json').waitFor();
  await form.getByRole('link', { name: '将代理设为开机自启的服务' }).waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), button(form, '下载配置文件').click()]);
  const file = join(erp.home, 'agent.json');
  await download.saveAs(file);
  await button(form, '完成').click();
  await page.getByText('等待启动').waitFor();
  world.startAgent(file);
  await page.getByText('在线', { exact: true }).waitFor();

  await defineProduct(world);
  await openForm(page, '设置维护窗口');
  await button(form, '添加窗口').click();
  await pick(form, '星期', ...[...'一二三四五六日'].map((day) => `周${day}`));
  await fillIn(form, { 开始: '00:00', 结束: '24:00' });
  await submit(form);
  await haveChecksSigned(world);
  await button(page, '开始测试').click();
  // An agent reads the tables only once an upgrade is signed.
  await page.getByText(/失败 0 项，未测试 1 项/).waitFor();
  await page.getByRole('row', { name: '监控 · 数据库连接 通过' }).waitFor();
  await inspect('site-test');
  await expect
    .poll(() => page.getByRole('region', { name: '站点测试' }).textContent())
    .not.toMatch(/ [a-z]+ [a-z\d]/);
};

/** Connects the staging site without an agent. The product must exist. */
export const connectDirectly = async (world: World): Promise<void> => {
  const { page, erp, inspect } = world;
  await openSite(world, sites.staging);
  await page.getByRole('link', { name: '接入 ERP' }).first().click();
  const form = await openForm(page, '直接连接');
  await pick(form, '执行方式', '脚本');
  await form.getByText('留空则在本系统的服务器上执行').waitFor();
  await fillIn(form, {
    'ERP 访问地址': erp.url,
    工作目录: erp.folderOf('staging'),
    只读账号连接串: erp.readerOf('staging'),
    数据库所有者连接串: erp.urlOf('staging'),
  });
  await inspect('direct');
  await submit(form);
  await fillIn(await openForm(page, '选择产品与版本'), { 本站点的当前版本: '8.1' });
  await submit(form);
  await openForm(page, '设置维护窗口');
  await form.getByRole('checkbox', { name: '预演环境' }).check();
  await submit(form);
  await page.getByRole('row', { name: '预演环境 是' }).waitFor();
  await button(page, '开始测试').click();
  await page.getByText(/^测试不完整.*失败 0 项/).waitFor();
  await expect
    .poll(() => page.getByRole('row', { name: '已安装版本' }).textContent())
    .toMatch(/客户尚未签署.*提请签署/);
};
