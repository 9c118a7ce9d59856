/** From `perennial init` to two upgrades in a row, at a terminal and without a file to write. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commands, eventually, openWorld, signers } from '../first-upgrade/world.ts';

test('the first upgrade takes at most 12 commands, and the next release one', { timeout: 900_000 }, async ({
  annotate,
}) => {
  const world = await openWorld();
  const { cli, call, erp, visits, steps } = world;
  const login = (role) =>
    cli(`login --email ${visits.personOf(role).email}`, [
      ['密码', visits.personOf(role).password],
      ['验证码', () => visits.nextCodeOf(role)],
    ]);
  const server = (site) => [
    ['目录', erp.folderOf(site)],
    ['所有者', erp.urlOf(site)],
    ['只读', erp.readerOf(site)],
  ];
  const startAgents = async () => {
    for (const id of ['staging-1', 'site-1']) world.startAgent(`${id}.agent.json`);
    await eventually(() => call('GET', '/v1/agents')).toSatisfy(({ items }) =>
      items.every(({ seenAt }) => seenAt),
    );
    return '';
  };

  await world.init();
  await login('administrator');
  const handOver = await cli('upgrade setup', [
    ['客户名称', '康达医疗'],
    ['站点名称', '苏州工厂'],
    ...signers.flatMap(({ name, email, role }) => [
      ['姓名', name],
      ['邮箱', email],
      ...(role === 'customer-owner' ? [] : [['培训', '2020-01-06']]),
    ]),
  ]);
  expect(handOver).toContain('请组长继续');
  await world.acceptInvitations();
  await world.shortenNotice();
  await login('lead');
  const output = await cli('upgrade setup', [
    ['产品代号', '甬信ERP'],
    ['数据库类型', 'PostgreSQL'],
    ['查询版本', commands.version],
    ['停止', commands.stop],
    ['启动', commands.start],
    ['安装', commands.install],
    ['升级数据库', commands.migrate],
    ['页面', ''],
    ['附件', ''],
    ['自动写入', ''],
    ['其他账套', ''],
    ['[测试系统]', ''],
    ['当前版本', '8.1'],
    ['访问地址', erp.url],
    ...server('staging'),
    ['[苏州工厂]', ''],
    ['当前版本 [8.1]', ''],
    ['访问地址', erp.url],
    ['维护窗口', '周末晚上'],
    ['维护窗口', '每天 0:00-24:00'],
    ...server('production'),
    ['请启动', startAgents],
    ['新版本号', '8.2'],
    ['更新内容', '批次效期'],
    ['版本类型', ''],
    ['[8.1]', ''],
    ['安装包', '8.2.sql'],
    ['开始演练', ''],
  ]);
  expect(output).toMatch(/苏州工厂：\d+ 项检查通过，0 项失败/);
  expect(output).not.toContain('reader-password');
  expect((await stat(join(erp.home, 'site-1.agent.json'))).mode & 0o777).toBe(0o600);
  await world.awaitApproval('U-1001');
  await world.sign('U-1001');
  await world.expectInstalled('U-1001', '8.2', 41);
  await annotate(`${steps.length} commands and 2 signatures`);
  expect(steps.length + 2).toBeLessThanOrEqual(12);

  const next = 'upgrade new 8.3 8.3.sql --notes 新报表';
  expect(await cli(next, [['开始演练', '']])).toContain('沿用 U-1001');
  expect(await cli(next, [], 2)).toContain('已在升级 U-1002 中');
  await world.awaitApproval('U-1002');
  expect(await cli('upgrade show U-1002 --site 苏州工厂')).toContain('site-1');
  await world.sign('U-1002');
  await world.expectInstalled('U-1002', '8.3', 141);
});
