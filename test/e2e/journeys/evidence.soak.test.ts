/** A real transaction blocks a plant's ERP, and the lead reads about it on a phone. */
import { appendFile } from 'node:fs/promises';
import { openAside } from '@perennial/testkit/stack/aside';
import { expect, onTestFinished, test } from 'vitest';
import { overflowOf } from '../browser/look-over.ts';
import { addCustomer } from '../small-team/daily-work.ts';
import { enrolOwner, signFromMail } from '../small-team/owner.ts';
import { button, longWait } from '../small-team/steps.ts';
import { setUpWorld, sites } from '../small-team/world.ts';
import { openCollectingSite } from '../vendor/collecting-site.ts';

const its = setUpWorld();

test('the ticket names the blocking session, and shows when it has gone', { timeout: 600_000 }, async () => {
  const { stack, visits, inspect } = its();
  await addCustomer(its());
  await enrolOwner(its());
  const { store, close } = await openAside(stack);
  onTestFinished(close);
  const site = sites.production.id;
  const sign = () => signFromMail(its(), /^CS-/, '个人信息');
  const { call, block, log, stop } = await openCollectingSite({
    store,
    intake: stack.ready.intake,
    tenant: 'huaxin',
    site,
    sign,
  });
  onTestFinished(stop);
  const { items } = await call('POST', `/v1/sites/${site}/test`);
  expect(items.filter(({ id }) => id.startsWith('collector/')).map(({ outcome }) => outcome)).toEqual(
    Array(5).fill('passed'),
  );

  const at = new Date(Date.now() - 86_400_000).toISOString();
  await call('PUT', '/v1/registers/changes', {
    rows: [{ id: 'c-1', site, what: '新增过账触发器', at, by: '李伟' }],
  });
  await appendFile(log, `${new Date().toISOString()} ERROR 过账超时 UPDATE voucher SET posted_by = '王芳'\n`);
  const { session, release } = await block(14);
  const [module] = (await call('GET', '/v1/registers/modules')).items;
  const { no } = await call('POST', '/v1/tickets', {
    title: '过账一直转圈',
    description: '所有人都做不了',
    site,
    module: module.id,
    impact: 'site',
    urgency: 'critical',
    requester: { name: '刘洋' },
  });
  const page = await visits.become('lead');
  await visits.open(`/tickets/${no}`);
  const panel = page.getByRole('region', { name: '苏州工厂的现场信息' });
  const finding = panel.getByText(new RegExp(`会话 ${session} .*阻塞了 14 个会话`));
  await finding.waitFor(longWait);
  await panel.getByText('新增过账触发器').waitFor();
  await panel.getByText('采集于').waitFor(longWait);
  await inspect('evidence-desktop');

  await page.setViewportSize({ width: 390, height: 844 });
  await panel.getByText('原始输出').click();
  await panel.getByText('blocked by').waitFor();
  await expect.poll(() => panel.textContent()).not.toContain('王芳');
  await inspect('evidence-phone');
  expect(await overflowOf(page)).toBe(0);

  await release();
  await button(panel, '重新采集').click();
  await panel.getByText(/^数据库阻塞.*未见异常/).waitFor(longWait);
});
