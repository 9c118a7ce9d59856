import { expect, test } from 'vitest';
import { readMail } from './read.ts';

const read = (type: string, body: string, subject = 'Re: 拣货单') =>
  readMail(
    Buffer.from(
      `From: wang@acme.example\nSubject: ${subject}\nContent-Type: text/${type}; charset=utf-8\n\n${body}`,
    ),
  );

const added = '还是不行。\n请再看看。';
const old = '旧内容';
const block = (colon: string) =>
  `发件人${colon}支持 <s@vendor.example>\n发送时间${colon}2026-01-05 09:00\n收件人${colon}王芳\n主题${colon}拣货单`;

test.each(
  Object.entries({
    'QQ': `------------------\u00a0原始邮件\u00a0------------------\n${block(': ')}\n\n${old}`,
    'QQ with entities': `------------------&nbsp;原始邮件&nbsp;------------------\n发件人:&nbsp;"支持"&lt;s@vendor.example&gt;;\n\n${old}`,
    'new QQ': `Original\n\nFrom:"Support"<s@vendor.example>;\n\nSent Time:2026/1/5 9:00\n\n${old}`,
    '163': `在 2026-01-05 09:00:00，"支持" <s@vendor.example> 写道：\n>${old}`,
    '163 without marks': `在 2026-01-05 09:00:00，"支持" <s@vendor.example> 写道：\n\n${old}`,
    'Mail Master': `---- 回复的原邮件 ----\n| 发件人 | 支持<s@vendor.example> |\n| 日期 | 2026年01月05日 |\n${old}`,
    'Mail Master in English': `---- Replied Message ----\n| From | Support |\n${old}`,
    'Foxmail': ` \n${block('： ')}\n${old}`,
    'Outlook': `________________________________\n${block(': ')}\n\n${old}`,
    'Outlook with a separator': `-----邮件原件-----\n${block(': ')}\n\n${old}`,
    'Outlook in English': `From: Support <s@vendor.example>\nSent: Monday, January 5, 2026 9:00 AM\nTo: Wang\nSubject: x\n\n${old}`,
    'Outlook through Gmail': `*From:* Support\n*Sent:* Monday\n*To:* Wang\n\n${old}`,
    'Outlook in traditional Chinese': `寄件者: 支持\n寄件日期: 2026年1月5日\n收件者: 王芳\n主旨: x\n\n${old}`,
    'Aliyun': `${'-'.repeat(66)}\n发件人：支持 <s@vendor.example>\n发送时间：2026年1月5日\n收件人：王芳\n主　题：拣货单\n\n${old}`,
    'Gmail': `支持 <s@vendor.example> 于2026年1月5日周一 09:00写道：\n\n> ${old}\n>\n> 第二段`,
    'Gmail, wrapped': `On Mon, Jan 5, 2026 at 9:00 AM Support Desk <\ns@vendor.example> wrote:\n\n> ${old}`,
    'Gmail, wrapped before the verb': `On Mon, Jan 5, 2026 at 9:00 AM Support <s@vendor.example>\nwrote:\n\n> ${old}`,
    'Apple Mail': `> 2026年1月5日 09:00，支持 <s@vendor.example> 写道：\n> \n> ${old}`,
    'marks alone': `> ${old}`,
  }),
)('folds the text quote of %s', (_, quote) => {
  const { text, quoted } = read('plain', `${added}\n\n${quote}\n`);
  expect(text).toBe(added);
  expect(quoted).toContain(old);
});

const rows = block(':')
  .replace('<s@vendor.example>', '')
  .split('\n')
  .map((line) => line.replace(/^(.*?:)/, '<b>$1</b>&nbsp;'));

test.each(
  Object.entries({
    'QQ': `<div>------------------&nbsp;原始邮件&nbsp;------------------</div><div>${rows.join('<br>')}</div><div>${old}</div>`,
    'new QQ': `<article><div>原始邮件</div><hr><table>${rows.map((row) => `<tr><td>${row}</td></tr>`).join('')}</table>${old}</article>`,
    '163': `<div id="divNeteaseMailCard"></div><p>在 2026-01-05 09:00:00，"支持" 写道：</p><blockquote id="isReplyContent">${old}</blockquote>`,
    'Mail Master': `<div class="J-reply ntes-mailmaster-quote"><div>---- 回复的原邮件 ----</div></div><div class="ntes-mailmaster-quote">${old}</div>`,
    'Mail Master, with the text outside': `<div class="ntes-mailmaster-quote"><div>---- 回复的原邮件 ----</div><table><tr><td>发件人</td><td>支持</td></tr></table></div><div>${old}</div>`,
    'Foxmail': `<blockquote style="margin-left:0.5em"><div>&nbsp;</div><div style="border-top:solid #B5C4DF 1pt"><div>${rows.join('</div><div>')}</div></div><div>${old}</div></blockquote>`,
    'Outlook': `<div id="appendonsend"></div><hr><div id="divRplyFwdMsg">${rows.join('<br>')}</div><div>${old}</div>`,
    'Outlook in any language': `<hr><div id="divRplyFwdMsg"><b>Fra:</b> Support<br><b>Sendt:</b> mandag</div><div>${old}</div>`,
    'Gmail': `<div class="gmail_quote"><div class="gmail_attr">Op ma 5 jan schreef Support:<br></div><blockquote class="gmail_quote">${old}</blockquote></div>`,
    'Gmail without a blockquote': `<div class="gmail_quote">${old}</div>`,
    'Apple Mail': `<div><br><blockquote type="cite"><div>2026年1月5日 09:00，支持 写道：</div><br><div>${old}</div></blockquote></div>`,
  }),
)('folds the HTML quote of %s', (_, quote) => {
  const { text, quoted } = read('html', `<div>还是不行。</div><div>请再看看。</div><div><br></div>${quote}`);
  expect(text).toBe(added);
  expect(quoted).toContain(old);
});

const intro = 'On 5 Jan 2026, at 09:00, Support <s@vendor.example> wrote:';

test('keeps inline answers with their questions, and folds the rest', () => {
  const answers = `${intro}\n> Which site?\n\nSuzhou.\n\n> Since when?\n\nMonday.`;
  expect(read('plain', `${answers}\n\n> Regards\n> Li`)).toMatchObject({
    text: answers,
    quoted: '> Regards\n> Li',
  });
});

test('keeps inline answers in Gmail HTML', () => {
  const quote = (text: string) => `<blockquote class="gmail_quote">${text}</blockquote>`;
  const { text } = read(
    'html',
    `Hi<div class="gmail_quote">${quote('Which site?')}<div>Suzhou.</div>${quote('Since when?')}<div>Monday.</div></div>`,
  );
  expect(text).toBe('Hi\n> Which site?\nSuzhou.\n> Since when?\nMonday.');
});

test('keeps an answer below the quote, and a signature', () => {
  expect(read('plain', `${intro}\n> ${old}\n\n${added}`).text).toBe(added);
  expect(read('plain', `${added}\n\n${intro}\n> ${old}\n\n-- \n王芳`).text).toBe(`${added}\n\n--\n王芳`);
});

test.each([
  ['a first mail', '拣货单', `${added}\n\n${block(': ')}\n\n${old}`],
  [
    'a forward by its subject',
    '转发：Re: [T-1001] 拣货单',
    `${added}\n\n-----邮件原件-----\n${block(': ')}\n\n${old}`,
  ],
  [
    'a forward by its mark',
    'Re: x',
    `${added}\n\n---------- Forwarded message ---------\n${block(': ')}\n\n${old}`,
  ],
  ['a mail that only quotes', 'Re: x', `${intro}\n> ${old}`],
  ['a pasted command', 'Re: x', '执行：\n> select 1\n没有返回。'],
  ['a sentence that ends like an attribution', 'Re: x', '仓库主管在群里写道：\n批号不对。'],
  ['a pasted log line', 'Re: x', '日志如下\njob 09:00 wrote:\n0 rows'],
  [
    'a transfer between stores',
    'Re: x',
    'The transfer fails.\nFrom: store A\nTo: store B\nDate: 5 Jan\nPlease check.',
  ],
])('does not cut %s', (_, subject, body) => {
  const mail = read('plain', body, subject);
  expect(mail.text).toBe(body);
  expect(mail.quoted).toBeUndefined();
});
