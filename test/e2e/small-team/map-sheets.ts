/** The consultant maps four sheets in the console, naming little more than tables and columns. */
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { submit } from '../console/setup.ts';
import { button, longWait, openForm, pick } from './steps.ts';
import type { World } from './world.ts';

export const lineOf = (form: Locator, column: string): Locator =>
  form.getByRole('group', { name: column, exact: true });

/** Picks the source of each named target column. */
export const pair = async (form: Locator, sources: Record<string, string>): Promise<void> => {
  for (const [column, name] of Object.entries(sources)) {
    await lineOf(form, column)
      .getByRole('combobox', { name: `${column} 的取值` })
      .click();
    await form.page().getByRole('option', { name, exact: true }).click();
  }
};

const mergeRows = (form: Locator): Promise<void> =>
  form.getByRole('checkbox', { name: '键相同的行合并' }).check();

const preview = async (form: Locator): Promise<Locator> => {
  await button(form, '预览载入结果').click();
  const result = form.getByRole('region', { name: '预览载入结果' });
  await result.getByRole('status').or(result.getByRole('alert')).waitFor(longWait);
  return result;
};

export const mapSheets = async ({ page, inspect }: World): Promise<void> => {
  const form = page.getByRole('dialog');
  const open = async (action: string, table: string): Promise<void> => {
    await pick(await openForm(page, action), '目标表', `${table} ·`);
  };

  await open('映射 物料', 'erp_goods');
  await pair(form, { unit_id: '单位' });
  await form.getByText('在新系统的 erp_unit 中按 name 查找，取 id').waitFor();
  await submit(form);

  await open('映射 客户', 'erp_partner');
  await pair(form, { owed: '应收余额 › 余额', kind: '固定值' });
  await form.getByLabel('kind 的固定值').fill('客户');
  const partners = await preview(form);
  await expect.poll(() => partners.textContent()).toMatch(/001市第一医院1500.00客户.*已试算 3 行，均可转换/);
  await inspect('go-live-mapping');
  await submit(form);

  await open('映射 期初库存', 'erp_bill');
  await pair(form, { id: '仓库', number: '仓库', total: '金额' });
  const unmerged = await preview(form);
  await expect.poll(() => unmerged.textContent()).toContain('期初库存 第 5 行');
  await mergeRows(form);
  await submit(form);

  await open('期初库存 再写入一张表', 'erp_bill_row');
  await pair(form, { header_id: '仓库', goods_id: '物料编码', depot_id: '仓库' });
  const lines = await preview(form);
  await expect.poll(() => lines.textContent()).toMatch(/期初库存 第 6 行.*物料 中没有“01.099”/);
  await inspect('go-live-lines');
  await submit(form);

  await open('期初库存 再写入一张表', 'erp_on_hand');
  await pair(form, { id: '物料编码', goods_id: '物料编码' });
  await mergeRows(form);
  await submit(form);

  await submit(await openForm(page, '排除其余内容'));
};
