/** An engineer watches a site and its backups, plans maintenance, and warns of a faulty version, each with one form. */

import { httpSite } from '@perennial/connectors/testing/http-site';
import { siteRow } from '@perennial/domain/customers/register/schema';
import { monitorBody, withDefaults } from '@perennial/features/prevention/monitor/model';
import { openAt } from '@perennial/store/testing/open-at';
import { expect, onTestFinished, test } from 'vitest';
import { inspectScreen } from '../browser/inspect.ts';
import { button, openForm, pick } from '../small-team/steps.ts';
import { inboxOf } from '../vendor/inbox.ts';
import { fillIn, submit } from './setup.ts';
import type { Its } from './world.ts';

export const preventionJourneys = (its: Its): void => {
  const addSite = async (id, name, more = {}) => {
    const { aside, scope } = its();
    const row = siteRow.parse({ id, name, customer: 'acme', modules: ['inventory'], ...more });
    await aside.store.registers.put(scope, 'sites', [row], 'new plant');
  };
  const open = async (query) => {
    await its().visits.become('engineer');
    return its().visits.open(`/prevention?lang=zh-CN&${query}`);
  };
  /** The site's one ticket has been mailed to its group, once to each member. Returns all who were mailed. */
  const expectOneMailedTicket = async (site) => {
    const { aside, scope, stack } = its();
    const { deliveries } = aside.store;
    await expect.poll(() => openAt(aside.store, scope, site)).toHaveLength(1);
    const [no] = await openAt(aside.store, scope, site);
    const mailed = async () =>
      (await deliveries.list(scope, { ticket: no, limit: 50 })).items.filter(
        ({ event, channel }) => event === 'opened' && channel === 'email',
      );
    await expect.poll(async () => (await mailed()).map(({ audience }) => audience)).toContain('group');
    const { address } = (await mailed()).find(({ audience }) => audience === 'group');
    const about = async () =>
      (await inboxOf(stack, address).all()).filter(({ subject }) => subject.includes(no));
    await expect.poll(about).toHaveLength(1);
    return [...new Set((await mailed()).map(({ audience }) => audience))];
  };

  test('prevention: two monitors of a site that is down open one ticket', async () => {
    const erp = await httpSite((_, response) => response.writeHead(503).end());
    onTestFinished(erp.close);
    await addSite('acme-wuxi', '无锡工厂', { url: erp.url });
    const page = await open('tab=monitors&site=acme-wuxi');
    for (const id of ['home', 'login']) {
      const form = await openForm(page, '新增监控项');
      await fillIn(form, { 名称: id, 标识: id, URL: `site:/${id}`, 检测间隔: '1' });
      await inspectScreen('new-monitor', page);
      await button(form, '试运行并保存').click();
      await form.getByText('503').waitFor();
      await page.keyboard.press('Escape');
      await form.waitFor({ state: 'detached' });
    }
    const { aside, scope } = its();
    const outages = () => aside.store.outages.within(scope.tenant, ['acme-wuxi'], { from: 0, to: Infinity });
    await expect.poll(outages).toMatchObject([{ monitors: ['home', 'login'] }]);
    await expectOneMailedTicket('acme-wuxi');
  });

  test('prevention: a failed backup is mailed to the group, and not to the customer', async () => {
    await addSite('acme-nantong', '南通工厂');
    const page = await open('tab=backups&site=acme-nantong');
    const policy = await openForm(page, '设置策略');
    await button(policy, '设置策略').click();
    await policy.getByText(/^curl .*exitCode=\$\?"$/).waitFor();
    await inspectScreen('backup-report-line', page);
    await page.keyboard.press('Escape');
    await policy.waitFor({ state: 'detached' });
    const form = await openForm(page, '登记备份');
    await fillIn(form, { 完成时间: '2026-01-05T02:00' });
    await pick(form, '状态', '备份失败');
    await submit(form);
    expect(await expectOneMailedTicket('acme-nantong')).toEqual(['group']);
  });

  test('prevention: one evening’s maintenance takes one dialog', async () => {
    await addSite('acme-taicang', '太仓工厂');
    const { aside, scope } = its();
    const settings = withDefaults(monitorBody.parse({ name: '夜间结算', probe: { how: 'heartbeat' } }));
    const site = { id: 'acme-taicang', customer: 'acme' };
    await aside.store.monitors.save(scope, site, { put: [{ id: 'job', settings }], reason: undefined });
    const page = await open('tab=monitors&site=acme-taicang&id=job');
    const form = await openForm(page, '安排维护');
    const day = new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 10);
    await fillIn(form, { 开始时间: `${day}T20:00`, 结束时间: `${day}T23:00` });
    await inspectScreen('plan-maintenance', page);
    await submit(form);
    const [{ from, to }] = (await aside.store.registers.get(scope, 'sites', site.id)).maintenance.extra;
    expect(Date.parse(to) - Date.parse(from)).toBe(3 * 3_600_000);

    await open('tab=status');
    await page.getByRole('button', { name: '改期' }).waitFor();
    await inspectScreen('planned-maintenance', page);
    const windows = async () => (await aside.store.registers.get(scope, 'sites', site.id)).maintenance?.extra;
    const moved = await openForm(page, '改期');
    await fillIn(moved, { 结束时间: `${day}T22:00` });
    await submit(moved);
    expect((await windows()).map((one) => Date.parse(one.to) - Date.parse(from))).toEqual([2 * 3_600_000]);
    await page.getByText(/维护窗口.*20:00 至.*22:00/).waitFor();
    await submit(await openForm(page, '取消维护'));
    expect(await windows()).toBeUndefined();
  });

  test('prevention: a lead declares the failure of a removed monitor a false alarm', async () => {
    await addSite('acme-changshu', '常熟工厂');
    const { aside, scope, visits } = its();
    const { monitors } = aside.store;
    const site = { id: 'acme-changshu', customer: 'acme' };
    const job = { name: '登录页', probe: { how: 'heartbeat' }, availability: true };
    const put = [{ id: 'job', settings: withDefaults(monitorBody.parse(job)) }];
    const [{ token }] = await monitors.save(scope, site, { put, reason: undefined });
    await monitors.beat(token, { ok: false, at: Date.now() });
    const open = () => openAt(aside.store, scope, site.id);
    await expect.poll(open).toHaveLength(1);
    await monitors.save(scope, site, { remove: ['job'], reason: 'mistyped' });
    await visits.become('lead');
    const page = await visits.open(`/prevention?lang=zh-CN&tab=availability&site=${site.id}`);
    const form = await openForm(page, '标记为误报');
    await fillIn(form, { 原因: '地址写错' });
    await submit(form);
    await page
      .getByRole('row', { name: /未知.*登录页 误报：地址写错/ })
      .first()
      .waitFor();
    await inspectScreen('false-alarm', page);
    await expect.poll(open).toEqual([]);
  });

  test('prevention: one form and one confirmation warn the owners who run a faulty version', async () => {
    await addSite('acme-kunshan', '昆山工厂', { installed: [{ product: 'erp', version: '7.1.0' }] });
    const page = await open('tab=advisories');
    const form = await openForm(page, '撰写公告');
    await pick(form, '产品', 'erp');
    await pick(form, '严重程度', '严重');
    await fillIn(form, { 最早受影响: '7.0', 修复版本: '7.2', 摘要: '同一批次可能重复出库' });
    await inspectScreen('write-advisory', page);
    await submit(form);
    await page.getByRole('row', { name: /昆山工厂.*受影响.*7\.2 已修复/ }).waitFor();
    await inspectScreen('advisory', page);
    await button(await openForm(page, '通知客户'), '通知客户').click();
    await form.getByText('已通知以下客户的负责人').waitFor();
    const { text } = await inboxOf(its().stack, its().stack.ready.people['customer-owner'].email).next(
      '重复出库',
    );
    expect(text).toContain('昆山工厂：erp 7.1.0，已在 7.2 中修复');
    expect(text).not.toContain('上海');
    expect(await expectOneMailedTicket('acme-kunshan')).toEqual(['group']);

    await page.keyboard.press('Escape');
    await form.waitFor({ state: 'detached' });
    await fillIn(await openForm(page, '编辑公告'), { 修复版本: '7.1' });
    await submit(form);
    await page.getByRole('row', { name: /昆山工厂.*待发送更正/ }).waitFor();
    await inspectScreen('corrected-advisory', page);
    await button(await openForm(page, '撤回公告'), '撤回公告').click();
    await form.getByText('已通知以下客户的负责人').waitFor();
  });
};
