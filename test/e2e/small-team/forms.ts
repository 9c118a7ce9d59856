import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { button, openForm, pick } from './steps.ts';
import { customer, sites, type World } from './world.ts';

export const checkUnconnectedSite = async ({ page, inspect }: World): Promise<void> => {
  await submit(page.getByRole('dialog'));
  const results = page.getByRole('region', { name: sites.production.name });
  await results.getByText(`${sites.production.name}：尚未连接数据库`).waitFor();
  await inspect('unconnected');
  await expect.poll(() => results.textContent()).not.toMatch(/[a-z]+ [a-z]+ /);
  await results.getByRole('link', { name: '接入 ERP' }).click();
  await button(page, '登记站点代理').waitFor();
};

export const refuseDrill = async ({ page }: World): Promise<void> => {
  await button(page.getByRole('dialog'), '发起演练').click();
  await page.getByText(`站点 ${sites.production.name} 尚无备份策略，请先在“备份”页面设置。`).waitFor();
};

export const switchViews = async ({ page }: World): Promise<void> => {
  const show = (view: string) => page.getByText(view, { exact: true }).click();
  const source = page.getByLabel('合同（YAML）');
  await fillIn(page, { 中文名称: '续约合同' });
  await show('YAML（高级）');
  await expect.poll(() => source.inputValue()).toContain(`customer: ${customer.id}`);
  await expect.poll(() => source.inputValue()).toContain('续约合同');
  const typed = `# 待法务确认\n${await source.inputValue()}availability: { target: 99, per: month, weeklyWindows: false }\n`;
  await source.fill(`${typed}[`);
  await show('表单');
  await page.getByText('无法以表单显示').waitFor();
  await show('YAML（高级）');
  await expect.poll(() => source.inputValue()).toBe(`${typed}[`);
  await source.fill(typed);
  await show('表单');
  await fillIn(page, { 各站点目标: '99.5' });
  await show('YAML（高级）');
  await expect.poll(() => source.inputValue()).toBe(typed.replace('target: 99,', 'target: 99.5,'));
};

export const planVersion = async ({ page, inspect }: World): Promise<void> => {
  const form = page.getByRole('dialog');
  const on = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10);
  await fillIn(form, { 版本: 'V8.2 SP1', 计划日期: on, 备注: '启用批次效期' });
  await submit(form);
  await page.getByText(`${on} 起 V8.2 SP1`).first().waitFor();
  await inspect('version-plan');
};

export const addMapping = async ({ page, call, inspect }: World): Promise<void> => {
  const form = page.getByRole('dialog');
  await pick(form, '指标', '账实相符率');
  const query =
    'SELECT CAST(:to AS date) AS day, (quantity = counted)::int AS numerator, 1 AS denominator FROM';
  await fillIn(form, { 查询语句: `${query} nowhere` });
  await button(form, '试运行').click();
  await form.getByRole('alert').getByText('nowhere').waitFor();
  await fillIn(form, { 查询语句: `${query} stock` });
  await button(form, '试运行').click();
  await form.getByRole('cell', { name: /^75.*%/ }).waitFor();
  await inspect('metric-mapping');
  expect((await call('GET', '/v1/metric-mappings')).items).toEqual([]);
  await submit(form);
  await page.getByRole('cell', { name: /^75.*%/ }).waitFor();
};

export const startSecurityReview = async ({ page }: World): Promise<void> => {
  const form = page.getByRole('dialog');
  await form.getByRole('link', { name: '设置安全策略' }).click();
  await submit(page.getByRole('dialog', { name: '安全策略' }));
  await page.goBack();
  await form.getByRole('link', { name: '提请签署' }).waitFor();
  await submit(form);
  await page.waitForURL(/SR-\d+/);
};

export const recordBackup = async ({ page }: World): Promise<void> => {
  const form = await openForm(page, '编辑策略');
  await fillIn(form, { 恢复点: '一天', 原因: '放宽目标' });
  await button(form, '编辑策略').click();
  await form.getByLabel('恢复点').and(form.locator('[aria-invalid=true]')).waitFor();
  await fillIn(form, { 恢复点: '72h' });
  await submit(form);
  await fillIn(await openForm(page, '登记备份'), {
    完成时间: new Date(Date.now() - 86_400_000).toISOString().slice(0, 16),
  });
  await submit(form);
  await page.getByRole('cell', { name: '人工登记' }).waitFor();
};

export const uploadArtefact = async ({ page, call, visits }: World): Promise<void> => {
  const [name, buffer] = ['erp.tar', Buffer.alloc(5_000_000, 'a')];
  const artefacts = [{ name, sha256: createHash('sha256').update(buffer).digest('hex') }];
  await call('POST', '/v1/releases', {
    product: 'erp',
    version: '9.0',
    kind: 'feature',
    from: '*',
    title: '新版',
    notes: '新版',
    artefacts,
  });
  await visits.open('/releases/erp@9.0');
  const form = await openForm(page, '上传交付物');
  const upload = async (content: Buffer): Promise<void> => {
    await form
      .locator('input[type=file]')
      .setInputFiles({ name, mimeType: 'application/x-tar', buffer: content });
    await button(form, '上传交付物').click();
  };
  await upload(Buffer.from('another file'));
  await form.locator('[role=alert], [aria-invalid=true]').first().waitFor();
  await upload(buffer);
  await form.getByText('文件已上传').waitFor();
};

export const revokeAgent = async ({ page, visits, inspect }: World): Promise<void> => {
  const form = await openForm(page, '吊销代理');
  await fillIn(form, { 原因: '更换服务器' });
  await submit(form);
  await button(page, '登记站点代理').waitFor();
  await visits.open(`/upgrades/new?forSite=${sites.production.id}`);
  await page.getByText('站点代理不在线').waitFor();
  await inspect('agent-offline');
};
