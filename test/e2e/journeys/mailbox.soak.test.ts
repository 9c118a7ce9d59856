/** A vendor made by `perennial init` gets awkward mail through Dovecot over TLS, and reads it in the console. */

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { totpCode } from '@perennial/devstack/demo/login';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { dovecotPassword, hasDovecot, startDovecot } from '@perennial/testkit/channels/dovecot';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { expect, onTestFinished, test, vi } from 'vitest';
import { acceptInvitation } from '../browser/accept-invitation.ts';
import { openDesk } from '../browser/open.ts';
import { forgetSession } from '../browser/sign-in.ts';

const [support, agent, customer] = [
  'support@vendor.example',
  'li-wei@vendor.example',
  'wang.fang@acme.example',
];
const password = 'correct horse battery';
const until = (read) => vi.waitUntil(read, { timeout: 60_000, interval: 200 });
const caseMail = (name) =>
  readFileSync(join(rootOf(), 'packages/features/src/desk/email/api/testing', `${name}.eml`));

const replies = {
  'struck-out': '~~120~~80',
  'superscript': '10^-6',
  'table-empty-cell': '不合格数',
  'inline-red-outlook': '今晚有飞行检查',
  'inline-163': '答：不能停',
  'below-the-quote': '请勿重算库存',
  'pasted-shipment': 'FH-0912',
  'pasted-mail': 'E4402',
  'pasted-sql-error': 'Lock wait timeout',
  'quote-button': 'ORA-00060',
  'big-attachment-link': 'ftn?k=7f3a',
  'smime-opaque': 'S-2207',
  'winmail': 'error.txt',
  'reply-without-references': '再补充一句',
};
const requests = [
  'redirected-by-rule',
  'customers-own-desk',
  'through-customers-list',
  'web-form',
  'group-rewrites-from',
  'status-then-fault',
  'model-number-in-subject',
];

test.skipIf(!hasDovecot)('no request is dropped, hidden or misread', { timeout: 600_000 }, async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'perennial-mailbox-'));
  const [smtp, dovecot] = [await smtpFarSide(), await startDovecot({ tls: true })];
  const settings = [
    `PERENNIAL_DATA=${cwd}/data`,
    `XDG_CONFIG_HOME=${cwd}/config`,
    `PORT=${await randomBase()}`,
    `SMTP_URL=smtp://127.0.0.1:${smtp.port}`,
    `NODE_EXTRA_CA_CERTS=${dovecot.certificate}`,
    'PERENNIAL_WEBHOOK_ALLOW=127.0.0.1',
  ];
  const cli = [process.execPath, join(rootOf(), 'packages/cli/src/main.ts')];
  const perennial = async (words, input) => {
    const running = promisify(execFile)('env', [...settings, ...cli, ...words.split(' ')], { cwd });
    running.child.stdin.end(input);
    return (await running).stdout;
  };
  onTestFinished(async () => {
    await perennial('down');
    await Promise.all([smtp.close(), dovecot.close()]);
    rmSync(cwd, { recursive: true, force: true });
  });
  await perennial('up --no-demo --detach');
  const printed = await perennial(
    'init --vendor yuanhang --name 远航软件 --admin-name 张敏 --admin-email zhang@vendor.example',
  );
  const asSetUp = (words) => perennial(`--key ${/pk_[\w-]+/.exec(printed)[0]} ${words}`);
  await asSetUp('customer add --id acme --name 康达医疗 --site acme-suzhou');
  writeFileSync(
    join(cwd, 'customers.json'),
    JSON.stringify([{ id: 'acme', name: '康达医疗', contacts: [{ name: '王芳', email: customer }] }]),
  );
  await asSetUp('register import customers customers.json --reason contact');

  const { page, faults, close } = await openDesk('zh-CN');
  onTestFinished(close);
  const accept = (text) => acceptInvitation(page, /http:\S+\/accept\S+/.exec(text)[0], password);
  const secret = await accept(printed);
  await page.getByRole('banner').getByText('张敏').waitFor();
  const { origin } = new URL(page.url());
  const api = async (path, data, method = data ? 'POST' : 'GET') => {
    const response = await page.request.fetch(`${origin}/v1${path}`, { method, data, headers: { origin } });
    expect(response.ok(), await response.text()).toBe(true);
    return response.json();
  };
  const mailbox = {
    address: support,
    host: '127.0.0.1',
    port: dovecot.port,
    importSince: '2020-01-01',
    trustedServers: ['mx.vendor.example'],
  };
  await api(
    '/channels/support',
    { kind: 'imap', name: '服务邮箱', settings: mailbox, credentials: { password: dovecotPassword } },
    'PUT',
  );
  const mailTo = (address, words) =>
    until(async () =>
      (await smtp.taken()).find(
        ({ recipients, text }) => recipients.includes(address) && text.includes(words),
      ),
    );
  await perennial(
    'login --email zhang@vendor.example',
    `${password}\n${totpCode(secret, Date.now() + 30_000)}\n`,
  );
  await perennial(`user add li-wei --name 李伟 --email ${agent}`);
  await perennial('user grant li-wei --role agent --expires +30d --reason joins');
  await perennial('user invite li-wei --reason joins');
  await forgetSession(page);
  await accept((await mailTo(agent, '/accept')).text);

  const seen = new Set();
  const deliver = async (raw) => {
    dovecot.deliver(support, raw);
    const message = await until(async () =>
      (await api('/inbound')).items.find(({ id, outcome, source }) => source && outcome && !seen.has(id)),
    );
    seen.add(message.id);
    return message;
  };
  const header = (mail, wanted) => mail.headers.find(({ name }) => name === wanted).value;
  const answer = (mail, text) =>
    deliver(
      rawMail({
        from: mail.recipients[0],
        subject: `回复：${mail.subject}`,
        text: `${text}\n\n在 2026-12-25 09:12，"远航软件" <${support}> 写道：\n${mail.text.replace(/^/gm, '> ')}`,
        headers: { 'In-Reply-To': header(mail, 'message-id') },
      }),
    );

  const { ticket: no } = await deliver(caseMail('first'));
  await api(`/tickets/${no}/assign`, { assignee: 'li-wei' });
  const acknowledgement = await mailTo(customer, '/hooks/outage/');
  expect(header(acknowledgement, 'references')).toContain('<first@acme.example>');
  expect(await answer(acknowledgement, '请尽快回电。')).toMatchObject({ ticket: no, text: '请尽快回电。' });
  const questions = '1. 哪个批号？\n2. 今晚能否停机？';
  expect((await answer(await mailTo(agent, '请尽快回电'), questions)).text).toBe(questions);
  await mailTo(customer, '今晚能否停机');
  for (const name of Object.keys(replies))
    expect(await deliver(caseMail(name)), name).toMatchObject({ outcome: 'appended', ticket: no });
  await api(`/inbound/${(await deliver(caseMail('staff-reply'))).id}/adopt`, { ticket: no });
  await page.goto(`${origin}/tickets/${no}`);
  await page.locator('[data-tone=internal]').getByText('今晚发补丁').waitFor();
  await expect
    .poll(() => page.getByRole('row', { name: 'B01' }).getByRole('cell').allTextContents())
    .toEqual(['B01', '', '40']);
  for (const words of Object.values(replies))
    await expect.poll(() => page.getByRole('main').textContent()).toContain(words);

  await page.goto(/http\S+\/hooks\/outage\/\S+/.exec(acknowledgement.text)[0]);
  await page.getByRole('checkbox').check();
  await page.getByRole('button', { name: '确认系统宕机' }).click();
  await page.getByText('已按 P1 处理').waitFor();
  expect((await api(`/tickets/${no}`)).level).toBe('P1');
  for (const name of requests) expect((await deliver(caseMail(name))).outcome, name).toBe('opened');

  const forward = await deliver(caseMail('staff-forward'));
  await page.goto(`${origin}/triage?message=${forward.id}`);
  await page.getByText('这家很难缠').waitFor();
  await page.getByRole('button', { name: '转为工单' }).click();
  const adopted = await until(async () => (await api(`/inbound/${forward.id}`)).ticket);
  expect(await api(`/tickets/${adopted}`)).toMatchObject({
    description: '红冲时报错。',
    requester: { email: customer },
  });

  const doubtful = await deliver(rawMail({ subject: '系统好像有点不对劲', text: '' }));
  await page.goto(`${origin}/triage?message=${doubtful.id}`);
  await page.getByText('超时未核实').waitFor();
  await page.getByRole('button', { name: '升级为 P1' }).click();
  await page.getByRole('dialog').locator('[type=submit]').click();
  await until(async () => (await api(`/tickets/${doubtful.ticket}`)).level === 'P1');

  await api(`/tickets/${no}/cancel`, { reason: '重复' });
  expect((await deliver(caseMail('ended-plain-thanks'))).outcome).toBe('triage');
  const { ticket: followUp } = await deliver(caseMail('ended-thanks-postscript'));
  expect(await deliver(caseMail('ended-thanks-inline'))).toMatchObject({
    outcome: 'appended',
    ticket: followUp,
  });
  expect(faults).toEqual([]);
});
