import { expect } from 'vitest';
import { fillIn, submit } from '../console/setup.ts';
import { lineOf, pair } from './map-sheets.ts';
import { button, longWait, openForm, pick, sign, startWork } from './steps.ts';
import type { World } from './world.ts';

const mapTables = async ({ page, inspect }: World): Promise<void> => {
  const form = await openForm(page, '映射 t_wl');
  await form.getByRole('cell', { name: '缝合线' }).waitFor();
  await pick(form, '目标表', 'item');
  await pair(form, { name: 'mc' });
  const name = lineOf(form, 'name');
  await button(name, '调整').click();
  await pick(name, '清洗', '去除首尾空格');
  await fillIn(form, { 这些列不迁移的原因: '旧备注不再使用' });
  await inspect('column-mapping');
  await submit(form);
  await fillIn(await openForm(page, '不迁移 t_log'), { 原因: '日志留在旧系统' });
  await submit(form);
};

/** No table has the same name in both databases. */
export const completeMigration = async (world: World): Promise<void> => {
  const { page, erp, inspect } = world;
  const form = page.getByRole('dialog');
  await startWork(world, '数据迁移');
  for (const [name, database] of [
    ['OLD_ERP', 'legacy'],
    ['NEW_ERP', 'successor'],
  ] as const) {
    await fillIn(await openForm(page, '新增凭据'), { 名称: name, 内容: erp.urlOf(database) });
    await submit(form);
  }
  await openForm(page, '生成草稿');
  await pick(form, '源端连接', 'OLD_ERP');
  await pick(form, '目标库连接', 'NEW_ERP');
  await submit(form);
  await mapTables(world);
  await fillIn(page, { 停写前预告: '1s', 名称: '物料主数据' });
  await button(page, '检查').click();
  await page.getByText(/^0 个错误/).waitFor();
  await inspect('migration-plan');
  await button(page, '启动迁移').click();
  await page.waitForURL(/M-\d+/);
  await openForm(page, '修改方案');
  await form.getByRole('row', { name: 't_wl item 已映射 2 列' }).waitFor();
  await button(form, '返回').click();
  await sign(world, /^M-\d+\.load/, 'qa', 'customer-owner');
  await sign(world, /^M-\d+\.go/, 'qa', 'customer-owner');
  await openForm(page, '开始割接');
  await form.getByRole('checkbox', { name: '已完成备份' }).check();
  await submit(form);
  const losslessRollback = page.getByText('无损回退截止');
  await losslessRollback.waitFor(longWait);
  await button(page, '结束护航期').click(longWait);
  await submit(form);
  await page.getByText('已完成', { exact: true }).first().waitFor(longWait);
  await losslessRollback.waitFor({ state: 'hidden', ...longWait });
  expect(await erp.query('successor', 'SELECT id, name FROM item ORDER BY id')).toBe('1|导管\n2|缝合线');
};
