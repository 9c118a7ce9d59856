import { randomBytes } from 'node:crypto';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import * as fc from 'fast-check';
import PostalMime from 'postal-mime';
import { describe, expect, test } from 'vitest';
import { readMail } from './read.ts';

/** Each character of the source stands for one byte. */
const read = (source: string, own: string[] = []) => readMail(Buffer.from(source, 'latin1'), own);
const hex = (digits: string): string => Buffer.from(digits, 'hex').toString('latin1');
const utf8 = (text: string): string => Buffer.from(text).toString('latin1');
const b64 = (binary: string): string => Buffer.from(binary, 'latin1').toString('base64');
const from = 'From: wang@acme.example\r\n';
const multipart = (kind: string, ...parts: string[]): string =>
  `Content-Type: multipart/${kind}; boundary="b-${kind.slice(0, 3)}"\r\n\r\n${parts.map((part) => `--b-${kind.slice(0, 3)}\r\n${part}\r\n`).join('')}--b-${kind.slice(0, 3)}--\r\n`;
const filesOf = async (source: string) =>
  (await read(source)).files.map(({ name, content }) => [name, Buffer.from(content()).toString('latin1')]);

/** 库存查询失败 */
const gbk = hex('bfe2b4e6b2e9d1afcaa7b0dc');

describe('charsets', () => {
  test.each([
    ['gb2312', gbk, '库存查询失败'],
    ['cp936', gbk, '库存查询失败'],
    ['gb2312', hex('86b4e946'), '喆镕'],
    ['gb2312', hex('9534b235'), '𠮷'],
    ['gbk', hex('d7b4ccac'), '状态'],
    ['', gbk, '库存查询失败'],
    ['utf-8', gbk, '库存查询失败'],
    ['iso-8859-1', gbk, '库存查询失败'],
    ['us-ascii', `ERP${gbk}404`, 'ERP库存查询失败404'],
    ['no-such-charset', gbk, '库存查询失败'],
    ['gb2312', utf8('库存查询失败'), '库存查询失败'],
    ['iso-8859-1', utf8('Größe'), 'Größe'],
    ['big5', hex('ae77a673ac64b8dfa5a2b1d1'), '庫存查詢失敗'],
    ['', hex('ae77a673ac64b8dfa5a2b1d1'), '庫存查詢失敗'],
    ['', 'Größe', 'Größe'],
    ['iso-8859-1', 'Äpfel, GRÖßE, été \x80', 'Äpfel, GRÖßE, été €'],
    ['koi8-r', hex('f0d2c9d7c5d4'), 'Привет'],
    ['utf-8', `${utf8('库存查询失败')}\xe5`, '库存查询失败\ufffd'],
  ])('label "%s", case %#', async (label, bytes, expected) => {
    const body = `Content-Type: text/plain${label && `; charset="${label}"`}\r\n\r\n${bytes}`;
    expect(await read(`${from}Subject: ${bytes}\r\n${body}`)).toMatchObject({
      subject: expected,
      text: expected,
    });
    expect(
      (await read(`${from}Subject: =?${label || 'unknown-8bit'}?B?${b64(bytes)}?=\r\n\r\nx`)).subject,
    ).toBe(expected);
  });

  test('a character may be split between two encoded words', async () => {
    const words = [gbk.slice(0, 3), gbk.slice(3)].map((half) => `=?GBK?B?${b64(half)}?=`).join('\r\n ');
    expect(await read(`From: ${words} <W@Acme.example>\r\nSubject: Re: ${words}\r\n\r\nx`)).toMatchObject({
      subject: 'Re: 库存查询失败',
      from: { name: '库存查询失败', address: 'w@acme.example' },
    });
  });

  test.each([
    `filename="${gbk}.txt"`,
    `filename="=?gb2312?B?${b64(gbk)}?=.txt"`,
    "filename*=gbk''%BF%E2%B4%E6%B2%E9%D1%AF%CA%A7%B0%DC.txt",
    'filename*1*=%E6%B2%E9%D1%AF%CA%A7%B0%DC; filename*0*=gb2312\'zh\'%BF%E2%B4;\r\n filename*2=".txt"',
    `filename="C:\\\\temp\\\\${utf8('库存查询失败')}.txt"`,
  ])('file name %#', async (parameter) => {
    const file = `Content-Disposition: attachment; ${parameter}\r\n\r\nabc`;
    expect(await filesOf(from + multipart('mixed', '\r\nx', file))).toEqual([['库存查询失败.txt', 'abc']]);
  });
});

describe('bodies and files', () => {
  test('agrees with another parser on well-formed mail', async () => {
    for (const size of [1, 2, 3, 57, 49_153, 200_000]) {
      const raw = Buffer.from(rawMail({ files: { '日志.bin': randomBytes(size) } }));
      const [ours, theirs] = [
        await readMail(raw),
        await PostalMime.parse(raw, { attachmentEncoding: 'base64' }),
      ];
      expect([ours.subject, ours.text]).toEqual([theirs.subject, theirs.text?.trim()]);
      expect(
        ours.files.map(({ name, content }) => [name, Buffer.from(content()).toString('base64')]),
      ).toEqual(theirs.attachments.map(({ filename, content }) => [filename, content]));
    }
  });

  test('HTML becomes text without scripts, hidden text or remote images', async () => {
    const html = `<html><head><title>t</title><style>p{}</style></head><body onload="x()"><script>alert(1)</script>
      <p>Lot&nbsp;7 &lt;b&gt; <a href="javascript:x()">here</a> <a href="https://evil.example/a">https://bank.example</a></p>
      <img src="https://track.example/p.gif"><div style="display:none">secret</div>
      <table><tr><td><p>A</p></td><td><p>1</p></td></tr><tr><th>B</th><td>2</td></tr></table><ol><li>one<li>two</ol><pre>a  b\nc</pre>`;
    expect((await read(`${from}Content-Type: text/html\r\n\r\n${html}`)).text).toBe(
      'Lot 7 <b> here https://bank.example (https://evil.example/a)\nA | 1\nB | 2\n1. one\n2. two\na  b\nc',
    );
  });

  test.each([
    ['<span style="text-decoration: line-through">1<b>20</b></span>80', '~~120~~80'],
    [
      '<span style="font-family:Wingdings">&#252;<font face=Arial>&#252;</font>Z</span> 50 <font face="Symbol">m</font>g',
      '✓ü\ufffd 50 µg',
    ],
    ['<style>.font5{font-family:"Wingdings 2", serif}</style><font class=font5>R</font> done', '☑ done'],
    ['<table>before<tr><td>A<td>B</table></body></html>after', 'before\nA | B\nafter'],
    ['<strike>a<br>b</strike>c', '~~a~~\n~~b~~c'],
    ['<style>.xl65{color:red;text-decoration:line-through}</style><p class=xl65>120</p>', '~~120~~'],
    [
      '10<sup>-</sup><sup>6</sup>, 10<sup>3</sup>5, 2<sup>n+1</sup>, 1<sup>st</sup>',
      '10^-6, 10^3 5, 2^(n+1), 1st',
    ],
    [
      '<table><tr><td>A<td><div>B</div><div>b</div><td>C<tr><td>&nbsp;<td><td>1|2</table>',
      'A | B / b | C\n |  | 1¦2',
    ],
    [
      '<table><tr><td rowspan=2>A<td colspan=2>B<td>C<tr><td>1<td>2<td>3</table>',
      'A | B |  | C\n | 1 | 2 | 3',
    ],
    ['<table><tr><td><p>one</p><table><tr><td>A<td>B</table><td>two</table>', 'one\nA | B\ntwo'],
  ])('%s keeps its meaning, also beside a text part', async (html, text) => {
    const parts = [
      '\r\nthe text part, which has lost what the markup said',
      `Content-Type: text/html\r\n\r\n${html}`,
    ];
    expect((await read(from + multipart('alternative', ...parts))).text).toBe(text);
  });

  test('inline images are files, and the text shows where they were', async () => {
    const html = `Content-Type: text/html\r\n\r\nSee <img src="cid:a@b"> and <img src="data:image/gif;base64,${b64('GIF')}">`;
    const source =
      from + multipart('related', html, 'Content-Type: image/png\r\nContent-ID: <a@b>\r\n\r\nPNG');
    expect((await read(source)).text).toBe('See [image-1.png] and [image-2.gif]');
    expect(await filesOf(source)).toEqual([
      ['image-1.png', 'PNG'],
      ['image-2.gif', 'GIF'],
    ]);
  });

  test('a forwarded message and a damaged winmail.dat stay files, and a signature is dropped', async () => {
    const inner = 'From: a@b.example\r\nSubject: Lot 7/8\r\nAuto-Submitted: auto-replied\r\n\r\ninner';
    const source =
      from +
      multipart(
        'mixed',
        '\r\nouter',
        `Content-Type: message/rfc822\r\n\r\n${inner}`,
        'Content-Type: application/ms-tnef; name=winmail.dat\r\n\r\nT',
        'Content-Type: application/pkcs7-signature\r\n\r\nS',
      );
    expect((await read(source)).text).toBe('outer');
    expect((await read(source)).automatic).toBeUndefined();
    expect(await filesOf(source)).toEqual([
      ['Lot 7_8.eml', inner],
      ['winmail.dat', 'T'],
    ]);
  });

  test.each([
    ['the text part', 'plain words', 'plain words'],
    ['the HTML if the text is empty', ' ', 'rich words'],
    ['the HTML if the text only points to it', 'Please view this mail in an HTML client.', 'rich words'],
  ])('of alternatives it takes %s', async (_, plain, expected) => {
    expect(
      (
        await read(
          from + multipart('alternative', `\r\n${plain}`, 'Content-Type: text/html\r\n\r\n<p>rich words'),
        )
      ).text,
    ).toBe(expected);
  });

  test.each([
    ['no last boundary', `${from}Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\nhello`],
    [
      'a wrong boundary',
      `${from}Content-Type: multipart/mixed; boundary=x\r\n\r\n--b\r\nContent-Type: text/plain\r\n\r\nhello\r\n--b--`,
      expect.stringContaining('hello'),
    ],
    ['no parts', `${from}Content-Type: multipart/mixed; boundary=b\r\n\r\nhello`],
    ['spaces on the empty line', `${from}Content-Transfer-Encoding: base64 \r\n  \r\n${b64('hello')} `],
    ['no empty line', `${from}hello`],
    [
      'padding on every line',
      `${from}Content-Transfer-Encoding: BASE64\r\n\r\n${b64('he')}\r\n${b64('llo')}`,
    ],
    [
      'text that is not the base64 it claims',
      `${from}Content-Transfer-Encoding: base64\r\n\r\nhello, it fails!`,
      'hello, it fails!',
    ],
    ['soft line breaks', `${from}Content-Transfer-Encoding: quoted-printable\r\n\r\nh=65l= \r\nlo=`],
    ['flowed lines', `${from}Content-Type: text/plain; format=flowed; delsp=yes\r\n\r\nhel \r\nlo`],
    ['an mbox line and a byte order mark', `\xef\xbb\xbfFrom wang Mon Jan 5\n${from}\nhello`],
    ['carriage returns alone', 'From: wang@acme.example\r\rhello'],
  ])('reads a mail with %s', async (_, source, text = 'hello') => {
    expect(await read(source)).toMatchObject({
      text,
      from: { address: 'wang@acme.example' },
      unreadable: false,
    });
  });

  test('a stray line ends the headers, and no text is lost', async () => {
    expect(await read(`Subject: a\r\nb\r\n${from}\r\nhello`)).toMatchObject({
      text: 'b\nFrom: wang@acme.example\n\nhello',
      unreadable: true,
    });
  });

  test('noise and endless nesting are unreadable, and keep what the headers say', async () => {
    expect(await read('\x00\xff\x01 noise')).toMatchObject({ unreadable: true, from: { address: '' } });
    const nested = Array.from(
      { length: 50 },
      (_, i) => `Content-Type: multipart/mixed; boundary=b${i}\r\n\r\n--b${i}\r\n`,
    );
    expect(await read(`${from}Subject: deep\r\n${nested.join('')}`)).toMatchObject({
      unreadable: true,
      subject: 'deep',
    });
  });

  test('no damage makes it throw', async () => {
    const whole = Buffer.from(
      rawMail({ files: { 'a.txt': Buffer.from('abc') }, headers: { References: '<a@b>' } }),
    );
    const damage = fc.array(fc.tuple(fc.nat(whole.length - 1), fc.nat(255)), { maxLength: 30 });
    await fc.assert(
      fc.property(damage, fc.nat(whole.length), async (changes, length) => {
        const bytes = Buffer.from(whole);
        for (const [at, byte] of changes) bytes[at] = byte;
        const mail = await readMail(bytes.subarray(0, length));
        for (const file of mail.files) file.content();
        expect(`${mail.subject}${mail.text}`.isWellFormed()).toBe(true);
      }),
    );
  });
});

describe('envelope', () => {
  test('without a Message-ID, the content is the id, whatever route the mail took', async () => {
    const id = async (top: string, text: string) => (await read(`${top}${from}\r\n${text}`)).id;
    expect(await id('Received: by a\r\n', 'one')).toBe(await id('Received: by b\r\n', 'one'));
    expect(await id('', 'one')).not.toBe(await id('', 'two'));
  });

  test('references are listed nearest first', async () => {
    expect(
      (await read(`${from}In-Reply-To: <c@x>\r\nReferences: <a@x>\r\n <b@x><c@x>\r\n\r\nx`)).references,
    ).toEqual(['c@x', 'b@x', 'a@x']);
  });

  test.each([
    ['From: "wang@acme.example" <eve@evil.example>', true],
    [`From: =?utf-8?B?${b64('<wang@acme.example>,')}?= <eve@evil.example>`, true],
    ['From: eve@evil.example, wang@acme.example', false],
    ['From: eve@evil.example\r\nFrom: wang@acme.example', false],
    ['Sender: eve@evil.example', false],
  ])('the sender of %s', async (header, oneAuthor) => {
    expect(await read(`${header}\r\n\r\nx`)).toMatchObject({
      from: { address: 'eve@evil.example' },
      oneAuthor,
    });
  });
});

describe('mail from programs', () => {
  const own = ['support@vendor.example'];
  test.each([
    ['Auto-Submitted: auto-replied', 'auto-reply'],
    ['X-Autoreply: yes', 'auto-reply'],
    ['Precedence: auto_reply', 'auto-reply'],
    ['Return-Path: <>', 'generated'],
    ['Auto-Submitted: auto-generated', 'generated'],
    ['X-Auto-Response-Suppress: All', 'generated'],
    ['Auto-Submitted: auto-generated\r\nIn-Reply-To: <a@b>\r\n\r\nI am on leave', 'auto-reply'],
    [`Subject: ${utf8('自动回复：[T-1001] 拣货单')}`, 'auto-reply'],
    ['Subject: Automatic reply: hello', 'auto-reply'],
    ['Precedence: bulk', 'bulk'],
    ['List-Id: <news.example>', 'bulk'],
    ['X-Perennial-Delivery: x', 'loop'],
    ['X-Loop: support@vendor.example', 'loop'],
    ['Auto-Submitted: no', undefined],
    ['X-Auto-Response-Suppress: DR, OOF, AutoReply', undefined],
    [`Subject: ${utf8('自动回复功能无法使用')}`, undefined],
    ['Subject: Read: timeout on the lot table', undefined],
    ['Subject: Out of office calendar is wrong', undefined],
    ['Precedence: list\r\nList-Post: <mailto:support@vendor.example>', undefined],
  ])('%s', async (header, kind) => {
    const mail = await read(`${from}${header}\r\n\r\nx`, own);
    expect([mail.automatic, mail.bounce]).toEqual([kind, undefined]);
  });

  const returned = 'Message-ID: <abc@vendor.example>\r\nX-Perennial-Delivery:\r\n ticket%2Fv%2FT-1%2F2';
  const report = (action: string) =>
    `From: MAILER-DAEMON@mx.example\r\n${multipart(
      'report; report-type=delivery-status',
      '\r\nSorry',
      `Content-Type: message/delivery-status\r\n\r\nReporting-MTA: dns; mx\r\n\r\nFinal-Recipient: rfc822; Wang@acme.example\r\nAction: ${action}\r\nStatus: 5.1.1\r\nDiagnostic-Code: smtp; 550 no\r\n such user`,
      `Content-Type: text/rfc822-headers\r\n\r\n${returned}`,
    )}`;

  test('a status report names the recipient, the reason and our delivery', async () => {
    expect((await read(report('failed'))).bounce).toMatchObject({
      recipient: 'wang@acme.example',
      reason: '550 no such user',
      final: true,
      returned: { delivery: 'ticket/v/T-1/2', messageIds: ['abc@vendor.example'] },
    });
    expect((await read(report('delayed'))).bounce?.final).toBe(false);
  });

  test('a report of success is no bounce, nor is one that a person forwards', async () => {
    expect(await read(report('delivered'))).toEqual(
      expect.not.objectContaining({ bounce: expect.anything() }),
    );
    expect((await read(report('delivered'))).automatic).toBe('auto-reply');
    const forwarded = await read(
      from + multipart('mixed', '\r\nWhy?', `Content-Type: message/rfc822\r\n\r\n${report('failed')}`),
    );
    expect([forwarded.bounce, forwarded.automatic]).toEqual([undefined, undefined]);
  });

  test('a bounce in free text is read too', async () => {
    const body = `${utf8('无法发送到')} wang@acme.example\r\n550 Mailbox not found\r\n\r\n${returned}`;
    expect(
      (await read(`From: PostMaster@qq.com\r\nSubject: ${utf8('来自qq.com的退信')}\r\n\r\n${body}`)).bounce,
    ).toMatchObject({
      recipient: 'wang@acme.example',
      reason: '550 Mailbox not found',
      final: true,
      returned: { delivery: 'ticket/v/T-1/2' },
    });
  });
});
