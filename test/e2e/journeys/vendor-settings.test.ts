/** A founder sets the vendor up in the Chinese console, and a customer's user signs in on a phone with a mailed code. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { expect, onTestFinished, test, vi } from 'vitest';
import { acceptInvitation } from '../browser/accept-invitation.ts';
import { barriersOn, clippedOn } from '../browser/look-over.ts';
import { openDesk } from '../browser/open.ts';
import { forgetSession } from '../browser/sign-in.ts';
import { fillIn, submit } from '../console/setup.ts';

const password = 'correct horse battery';

test('settings reach the portal, and a missing signer is shown before and after the request', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-settings-'));
  const smtp = await smtpFarSide();
  const settings = [
    `PERENNIAL_DATA=${dir}/data`,
    `XDG_CONFIG_HOME=${dir}/config`,
    `PORT=${await randomBase()}`,
    `SMTP_URL=smtp://127.0.0.1:${smtp.port}`,
  ];
  const command = [...settings, process.execPath, join(rootOf(), 'packages/cli/src/main.ts')];
  const perennial = async (line: string): Promise<string> =>
    (await promisify(execFile)('env', [...command, ...line.split(' ')], { cwd: dir })).stdout;
  onTestFinished(async () => {
    await perennial('down');
    await smtp.close();
    rmSync(dir, { recursive: true, force: true });
  });
  await perennial('up --no-demo --detach');
  const { invitation, key } = JSON.parse(
    await perennial(
      'init --json --small-team --vendor huaxin --name 华信医疗软件 --admin-name 张敏 --admin-email zhang@huaxin.example',
    ),
  );
  await perennial(`--key ${key} customer add --id kangda --name 康达医疗 --site kangda-suzhou`);

  const { page, faults, close } = await openDesk('zh-CN');
  onTestFinished(close);
  const dialog = page.getByRole('dialog');
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const url = (path: string): string => new URL(path, page.url()).href;
  const expectUsable = async (): Promise<void> => {
    expect.soft([...(await barriersOn(page)), ...(await clippedOn(page))]).toEqual([]);
  };
  const invite = async (): Promise<string> => {
    await dialog.locator('button[type=submit]').click();
    await dialog.getByRole('button', { name: '显示链接' }).click();
    const link = await dialog.getByLabel('邀请链接').inputValue();
    await press('完成');
    await dialog.waitFor({ state: 'detached' });
    return link;
  };
  const save = async (values = {}): Promise<void> => {
    await fillIn(dialog, { ...values, 原因: '初始设置' });
    await submit(dialog);
  };

  await acceptInvitation(page, invitation, password);
  await page.getByRole('button', { name: '张敏' }).waitFor();
  await page.goto(url('/admin?tab=start'));
  await press('新增组长');
  await fillIn(dialog, { 姓名: '李伟', 邮箱: 'li@huaxin.example' });
  await dialog.locator('input[type=date]').last().fill('2020-01-06');
  await dialog.getByRole('checkbox', { name: '接替管理员负责该组', checked: true }).waitFor();
  await expectUsable();
  await invite();
  expect(await (await page.request.get(url('/v1/registers/groups/support'))).json()).toMatchObject({
    lead: 'li',
  });
  await press('新增客户用户');
  await fillIn(dialog, { 姓名: '王芳', 邮箱: 'wang@kangda.example' });
  const link = await invite();

  await page.goto(url('/admin?tab=vendor'));
  const buffer = await page.getByRole('banner').locator('img').screenshot();
  await press('上传公司标志');
  await dialog.locator('input[type=file]').setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer });
  await save();
  await press('修改服务热线');
  await save({ 服务热线: '400-820-1234' });
  await press('启用邮件或企业微信验证码');
  await save();
  await page.getByText('400-820-1234').waitFor();
  await expectUsable();

  await page.goto(url('/admin?tab=retention'));
  await press('修改原始邮件的保留期限');
  await fillIn(dialog, { 保留天数: '730' });
  await press('预览影响');
  await dialog.getByText('将删除 0 条').waitFor();
  await expectUsable();
  await save();
  await press('启用保全');
  await save();
  for (const text of ['730 天', '法律保全中']) await page.getByText(text).waitFor();
  await expectUsable();

  // The founder's document needs two colleagues, and there is one.
  const post = async (path: string, data: object) =>
    (await page.request.post(url(path), { data, headers: { Origin: new URL(page.url()).origin } })).json();
  const { no } = await post('/v1/documents', {
    type: 'manual',
    title: '盘点规程',
    text: '复盘一次。',
    summary: '首版',
  });
  await page.goto(url(`/documents/${no}`));
  await press('提交审核');
  await dialog.getByText('无人可签署：质量负责人').waitFor();
  await expectUsable();
  await submit(dialog);
  await post('/v1/people/li/deactivate', { reason: '离职' });
  await page.goto(url(`/approvals/${no}.review.1`));
  await page.getByText('无人可签署：组长').waitFor();
  await expectUsable();

  await forgetSession(page);
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto(link);
  for (const name of ['password', 'again']) await page.locator(`[name=${name}]`).fill(password);
  await press('继续');
  await press('发送验证码到邮箱');
  const code = await vi.waitUntil(
    async () => /验证码为 (\d{6})/.exec((await smtp.taken()).map(({ text }) => text).join())?.[1],
    { timeout: 30_000, interval: 200 },
  );
  await page.locator('[name=code]').fill(code);
  await expectUsable();
  await press('登录');
  await page.getByRole('link', { name: '进入控制台' }).click();
  await page.getByRole('banner').getByRole('link', { name: '华信医疗软件' }).locator('img').waitFor();
  await expectUsable();
  expect((await page.request.get(url('/v1/credits'))).status()).toBe(403);
  await press('王芳');
  await page.getByRole('menuitem', { name: '密码与登录设备' }).click();
  await dialog.getByText('当前设备').waitFor();
  await fillIn(dialog, { 当前密码: password, 新密码: `${password}!`, 再次输入: `${password}!` });
  await expectUsable();
  await press('修改密码');
  await dialog.getByText('密码已修改。').waitFor();
  expect(faults).toEqual([]);
}, 300_000);
