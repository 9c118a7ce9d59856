import { hash } from 'node:crypto';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from '../../testing/files.ts';
import { readArticle } from './read.ts';
import { heading, listItem, paragraph, picture, run, table, wordFile } from './testing/word.ts';

const gif = Buffer.from('GIF89a-picture');
const url = `attachment:${hash('sha256', gif)}`;

const read = async (content: string | Uint8Array, name = '标签 重打.md') => {
  const { dir, remove } = await folderWith({
    [`kb/仓库/${name}`]: content,
    'kb/仓库/assets/图 (1).gif': gif,
    'kb/仓库/assets/a.gif': gif,
    'kb/仓库/secret.txt': 'no picture',
    'outside/private.gif': 'GIF89a-private',
  });
  onTestFinished(remove);
  await symlink(join(dir, 'outside'), join(dir, 'kb/linked'));
  const numberOf = (file: string) => (file === '常见 问题.md' ? 'K-7' : undefined);
  return readArticle({ root: join(dir, 'kb'), numberOf }, `仓库/${name}`);
};

test.each([
  '![图](assets/a.gif)',
  '![图](./assets/a.gif?raw=true "A title")',
  '![图](assets\\a.gif)',
  '![图](../仓库/assets/图 (1).gif)',
  '![图](<assets/图 (1).gif>)',
  '![图](assets/%E5%9B%BE%20(1).gif)',
  '![图][One]\n\n[one]: assets/a.gif',
  '<img src="assets/图 (1).gif" alt="图" style="zoom:50%;" />',
  '<div align="center">\n<img src="assets/a.gif" alt="图">\n</div>',
  '<p>\n    <img src="assets/a.gif"\n      alt="图">\n</p>',
  `![图](data:image/gif;base64,${gif.toString('base64')})`,
])('finds the picture of %j', async (text) => {
  const { stated, pictures, notes } = await read(text);
  expect([stated.body, pictures.size, notes]).toEqual([`![图](${url})`, 1, []]);
});

test.each([
  ['assets/none.gif', /does not exist/],
  ['../../outside/private.gif', /outside the folder/],
  ['..%2F..%2Foutside/private.gif', /outside the folder/],
  ['../linked/private.gif', /outside the folder/],
  ['C:\\Users\\li\\a.gif', /outside the folder/],
  ['secret.txt', /Save it as PNG/],
])('names the picture %s, and leaves it out', async (path, cause) => {
  const { stated, pictures, notes } = await read(`见![下图](${path})`);
  expect([stated.body, pictures.size, notes]).toEqual(['见下图', 0, [expect.stringMatching(cause)]]);
});

test.each([
  ['[见此](../常见%20问题.md#打印)', '[见此](/knowledge/K-7)', 0],
  ['[**见**此](../常见 问题.md)', '[**见**此](/knowledge/K-7)', 0],
  ['[![](assets/a.gif)][faq]\n\n[faq]: <../常见 问题.md>', `[![](${url})](/knowledge/K-7)`, 0],
  ['![[assets/a.gif|300]]', `![](${url})`, 0],
  ['[手册](manual.pdf)', '手册', 1],
  ['![图](https://example.com/a.png)', '[图](<https://example.com/a.png>)', 1],
  ['<font color="red">注意</font><!-- 内部备注 -->', '注意', 0],
  ['<table><tr><td>a</td></tr><tr><td>1<br>2</td></tr></table>', '| a |\n| - |\n| 1 2 |', 0],
  ['<img src="assets/a.gif">\n1. **打开**', `![](${url})\n1. **打开**`, 0],
  ['<center>![](assets/a.gif)</center>', `![](${url})`, 0],
  ['> <user-id>\n> 1', '> <user-id>\n> 1', 1],
  ['Sign in as <user>', 'Sign in as <user>', 1],
])('rewrites %j', async (text, body, noteCount) => {
  const { stated, notes } = await read(text);
  expect([stated.body, notes.length]).toEqual([body, noteCount]);
});

test('leaves code, web links and the author’s spelling alone', async () => {
  const body =
    '---\n\n* item_no 3~5 [site](https://example.com)\n\n---\n\n`![a](b c.png)`\n\n```html\n<img src="x.png">\n```';
  expect(await read(body)).toMatchObject({ stated: { title: '标签 重打', body }, notes: [] });
});

test('takes the title from the front matter, a single opening heading, or the file name', async () => {
  const titled = async (text: string) => Object.values((await read(text)).stated);
  expect(await titled('# 重打 *标签*\n\n正文')).toEqual(['重打 标签', '正文']);
  expect(await titled('# 概述\n\n# 步骤')).toEqual(['标签 重打', '# 概述\n\n# 步骤']);
  expect(await titled('---\ntitle: 重打\n---\n# 概述\n正文')).toEqual(['重打', '# 概述\n正文']);
  expect(
    await read('\uFEFF---\r\nversions: 1.10\r\nmodules: quality\r\ntags: [a]\r\n---\r\n一\r\n二'),
  ).toMatchObject({
    stated: { versions: '1.10', modules: ['quality'], body: '一\n二' },
    notes: [expect.stringContaining('tags')],
  });
});

test('reads GBK', async () => {
  const bytes = Buffer.from('b4f2d3a1b1eac7a9cab1cce1cabeb4edcef3a3acc7ebd6d8d0c2b5c7c2bc', 'hex');
  expect((await read(bytes)).stated.body).toBe('打印标签时提示错误，请重新登录');
});

test('converts Word’s headings, lists, tables and pictures, and names what it cannot', async () => {
  const cell = (...texts: string[]): string => texts.map((text) => paragraph(run(text))).join('');
  const file = wordFile(
    [
      heading(1, '盘点指南'),
      paragraph(
        `<w:bookmarkStart w:name="_Toc1"/>${run('注意：', '<w:b/>')}${run('限值 10')}${run('3', '<w:vertAlign w:val="superscript"/>')}`,
      ),
      heading(2, '步骤'),
      listItem('冻结库存'),
      listItem('录入数量'),
      table(
        [cell('字段'), cell('说明')],
        [cell('批号', 'a|b'), listItem('必填') + paragraph(picture('media/a.gif'))],
      ),
      paragraph(`${picture('media/b.emf')}<m:oMath/>`),
    ],
    { 'media/a.gif': gif, 'media/b.emf': Buffer.from([1, 0, 0, 0]), 'charts/chart1.xml': gif },
  );
  const { stated, notes } = await read(file, 'a.docx');
  expect(stated).toEqual({
    title: '盘点指南',
    body: `**注意：** 限值 10^3\n\n## 步骤\n\n1. 冻结库存\n2. 录入数量\n\n| 字段 | 说明 |\n| - | - |\n| 批号 a\\|b | 必填 ![](${url}) |`,
  });
  expect(notes).toEqual(
    [/oMath/, /^Charts/, /image2\.emf was left out/].map((note) => expect.stringMatching(note)),
  );
});

test.each([
  ['a.md', '', /no text/],
  ['a.md', '# Only a title\n', /no text/],
  ['a.md', '长'.repeat(50_001), /50,001 characters/],
  ['a.md', '---\ntitle: a: b\n---\ntext', /front matter/],
  ['a.doc', Buffer.from('d0cf11e0a1b11ae1', 'hex'), /old \.doc format/],
  ['a.docx', Buffer.from('d0cf11e0a1b11ae1', 'hex'), /encrypted/],
  ['a.docx', wordFile([heading(1, 'a')]).subarray(0, 200), /damaged/],
])('refuses %s, case %#', async (name, content, cause) => {
  await expect(read(content, name)).rejects.toThrow(cause);
});
