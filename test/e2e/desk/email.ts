/** A customer reports a fault, gets an answer, replies and asks for the status, all by mail and through the local viewer. */
import { seedMailGateway } from '@perennial/devstack/demo/mail';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { expect, test } from 'vitest';
import { inboxOf } from '../vendor/inbox.ts';
import { sharedStack } from './stack.ts';

const customer = 'wang.fang@acme.example';

const asAgent = async (path: string, body?: string | Uint8Array<ArrayBuffer>, type = 'application/json') => {
  const { intake, keys } = (await sharedStack()).ready;
  const headers = { 'authorization': `Bearer ${keys?.agent}`, 'content-type': type };
  const response = await fetch(`${intake}${path}`, { headers, ...(body && { method: 'POST', body }) });
  expect(response.ok, await response.clone().text()).toBe(true);
  return JSON.parse(await response.text());
};

/** Fills in one of the viewer's forms, and returns the page that follows. */
const write = async (path: string, fields: Record<string, string>): Promise<string> => {
  const { mailUi } = (await sharedStack()).ready;
  const body = new FormData();
  const page = await (await fetch(`${mailUi}${path}`)).text();
  for (const [, name = '', value = ''] of page.matchAll(/name="(\w+)" value="([^"]+)"/g))
    body.set(
      name,
      value.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code)),
    );
  for (const [name, value] of Object.entries({ verified: 'on', ...fields })) body.set(name, value);
  return (await fetch(`${mailUi}/send`, { method: 'POST', body })).text();
};

test('a ticket is opened, answered, continued and queried by mail, and a bounce shows on it', async () => {
  const { ready, dir, masterKey } = await sharedStack();
  const inbox = inboxOf({ dir }, customer);
  await seedMailGateway(ready.mongodb, dir, masterKey);
  const [no = ''] =
    /T-\d+/.exec(
      await write('/new', { subject: '效期标签缺少批号', text: '今早起打印的标签都没有批号。' }),
    ) ?? [];
  expect(await asAgent(`/v1/tickets/${no}`)).toMatchObject({
    channel: 'email',
    customer: 'acme',
    title: '效期标签缺少批号',
  });

  const { sha256 } = await asAgent(
    '/v1/attachments',
    Buffer.from('^XA label template'),
    'application/octet-stream',
  );
  await asAgent(
    `/v1/tickets/${no}/updates`,
    JSON.stringify({ text: '请换用附件中的标签模板。', attachments: [{ sha256, name: '模板.txt' }] }),
  );
  const answer = await inbox.next('请换用附件中的标签模板');
  expect(answer.files.map(({ name, content }) => [name, `${Buffer.from(content())}`])).toEqual([
    ['模板.txt', '^XA label template'],
  ]);
  expect(answer.automatic).toBe('loop');

  expect(await write(`/reply/${answer.name}`, { subject: '另一个主题', text: '换了模板，好了。' })).toContain(
    no,
  );
  await write('/new', { subject: `${no} 进度`, text: '' });
  expect((await inbox.next(`${no} 效期标签缺少批号（P3）：`)).subject).toBe('您的工单进度');

  const report = rawMail({
    from: 'mailer-daemon@acme.example',
    subject: 'Undelivered Mail',
    text: `550 mailbox full\n\n${answer.raw}`,
  });
  expect(await asAgent('/v1/inbound/email', report, 'message/rfc822')).toEqual({
    outcome: 'bounce',
    ticket: no,
  });
  const { items } = await asAgent(`/v1/tickets/${no}/timeline`);
  expect(
    items.filter(({ kind }: { kind: string }) => ['message-received', 'delivery-failed'].includes(kind)),
  ).toMatchObject([
    { data: { text: '换了模板，好了。' } },
    { data: { recipient: customer, error: '550 mailbox full' } },
  ]);
});
