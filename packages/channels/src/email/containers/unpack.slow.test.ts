/** OpenSSL and Python write the S/MIME and uuencoded inputs. No program here writes TNEF, which follows [MS-OXTNEF]. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { readMail } from '../read.ts';

const read = async (source) => {
  const mail = await readMail(Buffer.from(`From: wang@acme.example\r\n${source}`));
  return {
    ...mail,
    files: Object.fromEntries(mail.files.map(({ name, content }) => [name, Buffer.from(content())])),
  };
};
const log = Buffer.from(Array.from({ length: 10_000 }, (_, i) => (i % 50 > 30 ? 0 : i % 251)));

const cwd = mkdtempSync(join(tmpdir(), 'smime-'));
afterAll(() => rmSync(cwd, { recursive: true }));
const openssl = (words, input = '') =>
  execFileSync('openssl', words.split(' '), { cwd, input, stdio: 'pipe' }).toString();
openssl('req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout key -out cert');
const sign = (entity, more = '') => openssl(`cms -sign -nodetach -signer cert -inkey key${more}`, entity);
const inner = rawMail({ text: '批号不能放行', files: { '日志.bin': log } });

test.each(['', ' -stream'])('opaque S/MIME%s gives its text and files', async (more) => {
  expect(await read(sign(inner, more))).toMatchObject({
    text: '批号不能放行',
    files: { '日志.bin': log },
    unopened: [],
  });
});

test.each([
  ['encrypted', () => openssl('cms -encrypt cert', inner)],
  ['damaged', () => sign(inner).slice(0, 900)],
  ['nested', () => sign(sign(sign(sign(inner))))],
])('S/MIME that is %s stays a file', async (reason, source) => {
  const { unopened, files } = await read(source());
  expect([unopened, Object.keys(files)]).toEqual([[{ name: 'smime.p7m', reason }], ['smime.p7m']]);
});

test('a uuencoded file is taken out of the text, and a damaged one stays in it', async () => {
  const script =
    'import sys,binascii\nwhile b := sys.stdin.buffer.read(45): print(binascii.b2a_uu(b).decode().rstrip())';
  const block = `begin 644 日志.bin\n${execFileSync('python3', ['-c', script], { input: log })}\`\n`;
  expect(await read(`\r\n见附件\n${block}end\n请回电`)).toMatchObject({
    text: '见附件\n请回电',
    files: { '日志.bin': log },
  });
  expect((await read(`\r\n${block}请回电\nend`)).text).toContain('请回电');
});

const words = (...values) => Buffer.from(Uint32Array.from(values).buffer);
const attribute = (level, id, data) =>
  Buffer.concat([
    Buffer.of(level),
    words(id, data.length),
    data,
    words(data.reduce((a, b) => a + b, 0)).subarray(0, 2),
  ]);
const oneProperty = (tag, value) =>
  Buffer.concat([words(1, tag, 1, value.length), value, Buffer.alloc(-value.length & 3)]);
const tnefWith = (rtf) =>
  Buffer.concat([
    words(0x223e9f78),
    Buffer.of(1, 0),
    attribute(
      1,
      0x69003,
      oneProperty(
        0x10090102,
        Buffer.concat([words(rtf.length + 12, rtf.length, 0x414c454d, 0), Buffer.from(rtf)]),
      ),
    ),
    attribute(2, 0x69002, Buffer.alloc(14)),
    attribute(2, 0x18010, Buffer.from('SHORT~1.BIN\0')),
    attribute(2, 0x6800f, log.subarray(0, 99)),
    attribute(2, 0x69005, oneProperty(0x3707001f, Buffer.from('放行日志.bin\0', 'utf16le'))),
  ]);
const readTnef = (bytes) =>
  read(
    `Content-Type: application/ms-tnef; name=winmail.dat\r\nContent-Transfer-Encoding: base64\r\n\r\n${bytes.toString('base64')}`,
  );
const fromHtml = tnefWith(
  String.raw`{\rtf1\ansi\ansicpg936\fromhtml1 {\*\htmltag <s>}\'bf\'e2\'b4\'e6{\*\htmltag </s>}80}`,
);

test('winmail.dat gives its text, and its files under their long names', async () => {
  expect(await readTnef(fromHtml)).toMatchObject({
    text: '~~库存~~80',
    files: { '放行日志.bin': log.subarray(0, 99) },
  });
  expect(Object.keys((await readTnef(tnefWith(String.raw`{\rtf1\ansi hello}`))).files)).toEqual([
    'message.rtf',
    '放行日志.bin',
  ]);
});

test('a damaged winmail.dat gives the intact file, or stays a file itself', async () => {
  await fc.assert(
    fc.property(fc.nat(fromHtml.length - 1), fc.nat(255), async (at, byte) => {
      const bytes = Buffer.from(fromHtml).fill(byte, at, at + 1);
      const { files, unopened } = await readTnef(bytes);
      expect(Object.values(files)).toContainEqual(unopened.length > 0 ? bytes : log.subarray(0, 99));
    }),
  );
});
