/** The short path of a question, request types, rules, macros and saved views, in Chinese. */
import { readFile } from 'node:fs/promises';
import { readTable } from '@perennial/tabular/read-table';
import { describe, expect, test } from 'vitest';
import { barriersOn, overflowOf } from '../browser/look-over.ts';
import { createTicket } from './records.ts';
import { eventually, type Its } from './world.ts';

export const automationJourneys = (its: Its): void => {
  const page = () => its().visits.desk().page;
  const button = (name: string) => page().getByRole('button', { name, exact: true });
  const fill = (name: string, text: string) =>
    page().getByRole('textbox', { name, exact: true }).last().fill(text);
  const pick = async (name: string, option: string): Promise<void> => {
    await page().getByRole('combobox', { name }).fill(option);
    await page().getByRole('option', { name: option }).click();
  };
  const checkScreen = async (): Promise<void> => {
    // Not `waitForFunction`: its second try calls `eval` in the page, which the content security policy forbids.
    const isStill = 'document.getAnimations().every(({ playState }) => playState !== "running")';
    await expect.poll(() => page().evaluate(isStill)).toBe(true);
    expect.soft(await barriersOn(page())).toEqual([]);
    expect.soft(await overflowOf(page())).toBe(0);
  };
  const save = async (): Promise<void> => {
    await checkScreen();
    await button('保存').click();
    await page().getByRole('dialog').waitFor({ state: 'detached' });
  };
  const openAs = async (role: 'lead' | 'agent' | 'customer', path: string): Promise<void> => {
    await its().visits.become(role);
    await page()
      .context()
      .addCookies([{ name: 'perennial_lang', value: 'zh-CN', url: its().stack.ready.console }]);
    await its().visits.open(path);
  };

  describe('automation', () => {
    test('a question is resolved in three clicks, and closes without a change record', async () => {
      const no = await createTicket(its(), { title: '怎么导出盘点表' });
      await openAs('agent', '/tickets');
      await page().getByRole('link', { name: no }).click();
      await page().getByRole('textbox', { name: '回复' }).click();
      await page().keyboard.insertText('在盘点单页面右上角点“导出”。');
      await checkScreen();
      await button('回复并解决').click();
      await page().getByRole('article').filter({ hasText: '已答复并解决' }).waitFor();
      await expect
        .poll(() => page().getByRole('list', { name: '处理进度' }).locator('b').allTextContents())
        .toEqual(['提问', '答复', '关闭']);
      await button('关闭').click();
      await eventually(async () => expect((await its().ticket(no))?.state).toBe('closed'));
    });

    test('a request from a phone is routed by a rule, found by its lot, and kept in a shared view', async () => {
      await openAs('lead', '/saved-replies?tab=types');
      await button('新建请求类型').click();
      await fill('名称', '批号追溯');
      await fill('给客户的提示', '批号和 UDI 印在产品外包装的标签上。');
      for (const label of ['批号', 'UDI']) {
        await button('添加字段').click();
        await fill('字段名称', label);
      }
      await page().getByRole('checkbox', { name: '必填' }).first().check();
      await save();
      await page().getByRole('tab', { name: '自动规则' }).click();
      await button('新建规则').click();
      await fill('名称', '追溯问题转李伟');
      await fill('关键词', '追溯，召回');
      await pick('指派给', '李伟');
      await fill('添加标签', '追溯');
      await button('用历史工单预览').click();
      await page().getByText('张符合条件').waitFor();
      await save();
      await page().getByText('指派给：李伟').waitFor();
      await checkScreen();

      await openAs('customer', '/tickets/new');
      await page().setViewportSize({ width: 390, height: 844 });
      await page().getByRole('radio', { name: '批号追溯' }).check();
      await fill('标题', '追溯报告缺少出库记录');
      await fill('批号', 'ZX2603');
      await page().getByLabel('问题描述').fill('上周的两笔出库没有显示。');
      await checkScreen();
      await button('提交').click();
      await page().getByRole('cell', { name: 'ZX2603' }).waitFor();

      await openAs('lead', '/tickets');
      await pick('自定义字段', '批号');
      await fill('字段值（完全匹配）', 'ZX2603');
      await page().keyboard.press('Enter');
      await button('视图').click();
      await page().getByRole('menuitem', { name: '保存当前视图' }).click();
      await fill('名称', '召回批次');
      await page().getByRole('checkbox', { name: '共享给团队' }).check();
      await save();
      const [file] = await Promise.all([page().waitForEvent('download'), button('导出 Excel').click()]);
      const exported = await readTable(await readFile(await file.path()), {
        headings: { lot: ['批号'] },
        maxRows: 9,
      });
      expect(exported.rows).toHaveLength(1);
      expect(JSON.stringify(exported.rows)).toContain('ZX2603');

      await openAs('agent', '/tickets');
      await button('视图').click();
      await page().getByRole('menuitem', { name: '召回批次' }).click();
      await button('召回批次').waitFor();
      await expect.poll(() => page().getByRole('link', { name: /^T-/ }).count()).toBe(1);
      await checkScreen();
      await page().getByRole('link', { name: /^T-/ }).click();
      await page().getByText('由规则“追溯问题转李伟”执行').waitFor();
      await button('编辑请求信息').click();
      await fill('UDI', '06901234567892');
      await save();
      await page().getByRole('cell', { name: '06901234567892' }).waitFor();
      await checkScreen();
    });

    test('a macro answers and tags', async () => {
      const no = await createTicket(its());
      await openAs('agent', '/saved-replies');
      await button('新建快捷回复').click();
      await fill('名称', '先进先出');
      await page().getByRole('dialog').locator('textarea').fill('{{requester}}，先入库的批次先出库。');
      await page().getByRole('radio', { name: '解决工单' }).press('Space');
      await fill('添加标签', '常见问题');
      await save();
      await its().visits.open(`/tickets/${no}`);
      await button('快捷回复').click();
      await page().getByRole('option', { name: '先进先出' }).click();
      await checkScreen();
      await button('发送并执行').click();
      await eventually(async () =>
        expect(await its().ticket(no)).toMatchObject({ state: 'resolved', tags: ['常见问题'] }),
      );
    });

    test('on a phone, a P1 is taken and answered in the inbox, and a failed reply keeps its text', async () => {
      const no = await createTicket(its(), {
        type: 'incident',
        impact: 'site',
        urgency: 'critical',
        title: '过账一直转圈',
      });
      await openAs('agent', '/inbox');
      await page().setViewportSize({ width: 390, height: 844 });
      const row = page().getByRole('article', { name: no });
      await row.getByText('待服务台回复').waitFor();
      await row.getByRole('button', { name: '认领' }).click();
      await row.getByRole('button', { name: '处理', exact: true }).click();
      const text = '正在重启财务服务，请先用纸质单据登记，二十分钟内恢复。';
      await fill('回复客户', text);
      const seen = Promise.withResolvers<void>();
      await page().route('**/actions', (route) =>
        seen.promise.then(() =>
          route.fulfill({
            status: 409,
            json: { status: 409, code: 'ticket.illegalTransition', title: '未发送' },
          }),
        ),
      );
      await button('发送回复').click();
      const sending = page().getByRole('dialog').getByRole('article').filter({ hasText: '发送中' });
      await sending.getByText(text).waitFor();
      seen.resolve();
      await expect.poll(() => page().getByRole('textbox', { name: '回复客户' }).inputValue()).toBe(text);
      await expect.poll(() => sending.count()).toBe(0);
      await checkScreen();
      await page().unroute('**/actions');
      await button('用作首次响应').click();
      const form = page().getByRole('dialog', { name: '给出初步方案' });
      await form.getByLabel('措施说明').fill('先用纸质单据登记，恢复后补录。');
      await form.getByLabel('后续步骤').fill('重启财务服务');
      await form.getByRole('button', { name: '给出初步方案' }).click();
      await form.waitFor({ state: 'detached' });
      expect(await its().ticket(no)).toMatchObject({ assignee: 'li-wei', plan: { plan: text } });
      await expect.poll(() => page().getByRole('textbox', { name: '回复客户' }).inputValue()).toBe('');
    });

    test('a view that an earlier release kept in the browser moves to the account', async () => {
      await openAs('agent', '/saved-replies');
      await page().evaluate(() =>
        localStorage.setItem(
          'perennial-views',
          JSON.stringify([{ name: '待指派', href: '/tickets?assignee=-' }]),
        ),
      );
      await its().visits.open('/tickets?assignee=-');
      await button('待指派').waitFor();
      expect(await page().evaluate(() => localStorage.getItem('perennial-views'))).toBe('[]');
    });
  });
};
