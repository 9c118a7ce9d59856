import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { foldQuotes } from './fold.ts';
import { readMail } from './read.ts';

const long = 'Please send us the lot number and the time of the failure, so that we can find it in the log.';
const conversation = {
  names: ['王芳', '支持'],
  subjects: ['拣货单', 'x'],
  texts: [
    '旧内容\n\n第二段',
    'Which site?\nSince when?\nRegards\nLi',
    'A01 还是 A02？\n今晚能否停机？',
    '好的',
    `${long}\nhttps://desk.example/t/1`,
  ],
};

const read = async (type: string, body: string, subject = 'Re: 拣货单') => {
  const raw = `From: wang@acme.example\nSubject: ${subject}\nContent-Type: text/${type}; charset=utf-8\n\n${body}`;
  return foldQuotes((await readMail(Buffer.from(raw))).text, conversation);
};

const added = '还是不行。\n请再看看。';
const old = '旧内容';
const block = (colon: string) =>
  `发件人${colon}支持 <s@vendor.example>\n发送时间${colon}2026-01-05 09:00\n收件人${colon}王芳\n主题${colon}拣货单`;

const textQuotes = {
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
};

test.each(Object.entries(textQuotes))('folds the text quote of %s', async (_, quote) => {
  const { text, quoted } = await read('plain', `${added}\n\n${quote}\n`);
  expect(text).toBe(added);
  expect(quoted).toContain(old);
});

const rows = block(':')
  .replace('<s@vendor.example>', '')
  .split('\n')
  .map((line) => line.replace(/^(.*?:)/, '<b>$1</b>&nbsp;'));

const htmlQuotes = {
  'QQ': `<div>------------------&nbsp;原始邮件&nbsp;------------------</div><div>${rows.join('<br>')}</div><div>${old}</div>`,
  'new QQ': `<article><div>原始邮件</div><hr><table>${rows.map((row) => `<tr><td>${row}</td></tr>`).join('')}</table>${old}</article>`,
  '163': `<div id="divNeteaseMailCard"></div><p>在 2026-01-05 09:00:00，"支持" 写道：</p><blockquote id="isReplyContent">${old}</blockquote>`,
  'Mail Master': `<div class="J-reply ntes-mailmaster-quote"><div>---- 回复的原邮件 ----</div></div><div class="ntes-mailmaster-quote">${old}</div>`,
  'Mail Master, with the text outside': `<div class="ntes-mailmaster-quote"><div>---- 回复的原邮件 ----</div><table><tr><td>发件人</td><td>支持</td></tr></table></div><div>${old}</div>`,
  'Foxmail': `<blockquote style="margin-left:0.5em"><div>&nbsp;</div><div style="border-top:solid #B5C4DF 1pt"><div>${rows.join('</div><div>')}</div></div><div>${old}</div></blockquote>`,
  'Outlook': `<div id="appendonsend"></div><hr><div id="divRplyFwdMsg">${rows.join('<br>')}</div><div>${old}</div>`,

  'Gmail': `<div class="gmail_quote"><div class="gmail_attr">On Mon, 5 Jan 2026, Support wrote:<br></div><blockquote class="gmail_quote">${old}</blockquote></div>`,
  'Gmail without a blockquote': `<div class="gmail_quote">${old}</div>`,
  'Apple Mail': `<div><br><blockquote type="cite"><div>2026年1月5日 09:00，支持 写道：</div><br><div>${old}</div></blockquote></div>`,
};

test.each(Object.entries(htmlQuotes))('folds the HTML quote of %s', async (_, quote) => {
  const { text, quoted } = await read(
    'html',
    `<div>还是不行。</div><div>请再看看。</div><div><br></div>${quote}`,
  );
  expect(text).toBe(added);
  expect(quoted).toContain(old);
});

const intro = 'On 5 Jan 2026, at 09:00, Support <s@vendor.example> wrote:';

test('keeps inline answers with their questions, and folds the rest', async () => {
  const answers = `> Which site?\n\nSuzhou.\n\n> Since when?\n\nMonday.`;
  expect(await read('plain', `${intro}\n${answers}\n\n> Regards\n> Li`)).toMatchObject({
    text: answers,
    quoted: `${intro}\n\n> Regards\n> Li`,
  });
});

test('keeps inline answers in Gmail HTML', async () => {
  const quote = (text: string) => `<blockquote class="gmail_quote">${text}</blockquote>`;
  const { text } = await read(
    'html',
    `Hi<div class="gmail_quote">${quote('Which site?')}<div>Suzhou.</div>${quote('Since when?')}<div>Monday.</div></div>`,
  );
  expect(text).toBe('Hi\n> Which site?\nSuzhou.\n> Since when?\nMonday.');
});

test('keeps an answer below the quote, and a signature', async () => {
  expect((await read('plain', `${intro}\n> ${old}\n\n${added}`)).text).toBe(added);
  expect((await read('plain', `${added}\n\n${intro}\n> ${old}\n\n-- \n王芳`)).text).toBe(
    `${added}\n\n--\n王芳`,
  );
});

test.each([
  ['a first mail', '拣货单', `${added}\n\n${block(': ').replace('拣货单', '申报退回')}\n\n别处的内容`],
  [
    'a forward by its subject',
    '转发：Re: [T-1001] 拣货单',
    `${added}\n\n-----邮件原件-----\n${block(': ').replace('拣货单', '申报退回')}\n\n别处的内容`,
  ],
  [
    'a forward by its mark',
    'Re: x',
    `${added}\n\n---------- Forwarded message ---------\n${block(': ').replace('拣货单', '申报退回')}\n\n别处的内容`,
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
])('does not cut %s', async (_, subject, body) => {
  const mail = await read('plain', body, subject);
  expect(mail.text).toBe(body);
  expect(mail.quoted).toBeUndefined();
});

test('a header in another language is shown, and the quote below it is folded', async () => {
  const header = '<hr><div id="divRplyFwdMsg"><b>Fra:</b> Support<br><b>Sendt:</b> mandag</div>';
  expect(await read('html', `Nej${header}<div>${long}</div>`)).toMatchObject({
    text: expect.stringContaining('Fra: Support'),
    quoted: long,
  });
});

test('a quote is recognised after it was wrapped and its links were repeated, but not after a word was changed', async () => {
  const quote = `> ${long.replace('of the ', 'of the\n> ').replace('find ', 'find\n> ')}\n> https://desk.example/t/1<https://scan.example/?u=1>`;
  expect((await read('plain', `No\n\n${intro}\n${quote}`)).text).toBe('No');
  expect((await read('plain', `No\n\n${intro}\n${quote.replace('can', 'cannot')}`)).text).toContain('cannot');
});

test('a short answer is shown although the ticket has the same words elsewhere', async () => {
  expect(
    (await read('plain', `见下\n\n${block(': ')}\nA01 还是 A02？\nA02\n今晚能否停机？\n好的`)).text,
  ).toBe('见下\n\n> A01 还是 A02？\nA02\n> 今晚能否停机？\n好的');
});

test('an answer below a quote of a megabyte is shown', async () => {
  expect((await read('plain', `${intro}\n${`> ${long}\n`.repeat(11_000)}\n${added}`)).text).toBe(added);
});

test.each([
  ['plain', textQuotes],
  ['html', htmlQuotes],
])('a sentence that is planted anywhere in a %s reply is shown', async (type, quotes) => {
  const sentences = fc.constantFrom(
    '过期批次又发出去了',
    '批号是 MJ7，请勿重算。',
    'Do not ship lot 7',
    'it failed again.',
  );
  await fc.assert(
    fc.property(
      fc.constantFrom(...Object.values(quotes)),
      sentences,
      fc.nat(),
      fc.boolean(),
      async (quote, sentence, position, isOwnLine) => {
        const lineBreak = type === 'html' ? '<br>' : '\n';
        const pieces = `谢谢${lineBreak}${quote}`.match(/<[^<>]*>|&\w+;|./gs);
        const gap = isOwnLine ? lineBreak : ' ';
        const body = pieces.toSpliced(position % (pieces.length + 1), 0, `${gap}${sentence}${gap}`).join('');
        expect((await read(type, body)).text).toContain(sentence);
      },
    ),
    { numRuns: 2_000 },
  );
});
