import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Caller, openWorld, type World } from '@perennial/features/testing/world';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { folderWith } from '../../testing/files.ts';
import { type Served, serve } from '../../testing/serve.ts';
import { terminal } from '../../testing/terminal.ts';
import { paragraph, picture, run, wordFile } from './testing/word.ts';

let world: World;
let served: Served;

beforeAll(async () => {
  world = await openWorld();
  served = await serve(world.app);
});
afterAll(async () => {
  await served.close();
  await world.close();
});

const aFolder = async (files: Record<string, string | Uint8Array>) => {
  const { dir, remove } = await folderWith(files);
  onTestFinished(remove);
  const cli = terminal({ cwd: dir });
  const text = (caller: Caller, ...argv: string[]) => {
    world.clock.now += 1_000;
    return cli('--intake', served.url, '--key', world.secrets[caller], ...argv);
  };
  const json = async (caller: Caller, ...argv: string[]) => {
    const { code, out } = await text(caller, '--json', ...argv);
    return { code, ...Object.fromEntries(JSON.parse(out).items.map((item) => [item.file, item])) };
  };
  return {
    dir,
    text,
    write: (name: string, content: string) => writeFile(join(dir, name), content),
    import: (...argv: string[]) => json('lead', 'import', 'articles', ...argv),
    publish: (caller: Caller, source: string) => json(caller, 'article', 'publish', '--source', source),
  };
};
const get = async (no: string, caller: Caller = 'lead') =>
  (await world.as(caller, 'GET', `/v1/articles/${no}`)).json;
const step = async (no: string, name: string, body = {}) => {
  const { rev } = (await get(no)).editorial;
  expect(
    (await world.as('administrator', 'POST', `/v1/articles/${no}/${name}`, { body: { ...body, rev } }))
      .status,
  ).toBe(200);
};
const refused = (cause: RegExp) => ({
  outcome: 'failed',
  notes: expect.arrayContaining([expect.stringMatching(cause)]),
});

test('a folder becomes linked drafts, each failure is named, and a second run changes nothing', async () => {
  const folder = await aFolder({
    'kb/a.md': '# Labels\n\nSee [the guide](仓库/盘点%20指南.docx).',
    'kb/仓库/盘点 指南.docx': wordFile([paragraph(run('盘点') + picture('a.gif'))], {
      'a.gif': Buffer.from('GIF89a'),
    }),
    'kb/仓库/~$盘点 指南.docx': 'lock',
    'kb/.git/notes.md': 'hidden',
    'kb/empty.md': '',
    'kb/module.md': '---\nmodules: nowhere\n---\nText',
    'kb/private.md': '---\nvisibility: private\n---\nText',
    'kb/manual.pdf': 'other',
  });
  const first = await folder.import('kb');
  expect(first).toEqual({
    'code': 1,
    'a.md': expect.objectContaining({ outcome: 'created', notes: [] }),
    '仓库/盘点 指南.docx': expect.objectContaining({ outcome: 'created', notes: [] }),
    'empty.md': expect.objectContaining(refused(/no text/)),
    'module.md': expect.objectContaining(refused(/nowhere/)),
    'private.md': expect.objectContaining(refused(/^visibility: .*public/)),
    'manual.pdf': expect.objectContaining({ outcome: 'skipped' }),
  });
  const [labels, guide] = [await get(first['a.md'].no), await get(first['仓库/盘点 指南.docx'].no)];
  expect(labels).toMatchObject({
    title: 'Labels',
    state: 'draft',
    visibility: 'internal',
    language: 'en',
    body: `See [the guide](/knowledge/${guide.no}).`,
  });
  const [sha256] = /[0-9a-f]{64}/.exec(guide.body);
  expect((await world.as('lead', 'GET', `/v1/articles/${guide.no}/images/${sha256}`)).text).toBe('GIF89a');
  const { out } = await folder.text('agent', 'import', 'articles', 'kb', '--lang', 'zh-CN');
  expect(out).toContain('empty.md：失败\n  文件没有正文。');
  expect(out).toContain('无变化：2 · 已跳过：1 · 失败：3');
  expect([await get(labels.no), await get(guide.no)]).toEqual([labels, guide]);
  expect((await folder.text('acme', 'import', 'articles', 'kb')).code).toBe(3);
  expect((await folder.text('lead', 'import', 'articles', 'nowhere')).code).toBe(2);
});

test('a corrected file updates its draft, but never over somebody’s edit', async () => {
  const folder = await aFolder({ 'fixes/fix.md': 'One' });
  const again = async (...argv: string[]) => (await folder.import('fixes', ...argv))['fix.md'];
  const { no } = await again();
  expect(await again('--visibility', 'public')).toMatchObject({ no, outcome: 'updated' });
  await folder.write('fixes/fix.md', 'Two');
  expect(await again()).toMatchObject({ no, outcome: 'updated' });
  expect(await get(no)).toMatchObject({ body: 'Two', visibility: 'public' });
  await step(no, 'edit', { title: 'fix', body: 'Edited' });
  expect(await again('--visibility', 'public', '--submit')).toMatchObject({ no, outcome: 'unchanged' });
  await folder.write('fixes/fix.md', 'Three');
  expect(await again()).toMatchObject({ no, ...refused(/somebody has edited/) });
  expect(await get(no)).toMatchObject({ body: 'Edited', visibility: 'internal', state: 'draft' });
  await step(no, 'discard');
  expect(await again()).toMatchObject({ no, outcome: 'updated' });
  await step(no, 'discard');
  expect(await again()).toMatchObject({ no, outcome: 'unchanged' });
});

test('a renamed folder makes no duplicates, and another folder overwrites nothing', async () => {
  const folder = await aFolder({
    'v1/first.md': '[Next](second.md)',
    'v1/second.md': 'Text',
    'other/first.md': '# Other\n\nText',
  });
  const { no } = (await folder.import('v1'))['second.md'];
  expect((await folder.import('other'))['first.md'].outcome).toBe('created');
  await rename(join(folder.dir, 'v1'), join(folder.dir, 'v2'));
  expect(await folder.import('v2')).toMatchObject({ 'code': 0, 'first.md': { outcome: 'unchanged' } });
  await folder.write('v2/second.md', 'Corrected');
  expect(await folder.import('v2')).toMatchObject({
    'first.md': { outcome: 'unchanged' },
    'second.md': refused(/v1\/second\.md/),
  });
  expect((await folder.import('v2', '--source', 'v1'))['second.md']).toMatchObject({
    no,
    outcome: 'updated',
  });
});

test('a second person publishes the folder, except returned drafts and personal details', async () => {
  const folder = await aFolder({
    'faq/clean.md': 'Restart it.',
    'faq/phone.md': 'Call 13800138000.',
    'faq/staff.md': '---\nvisibility: internal\n---\nCall 13800138000.',
    'faq/wrong.md': 'Wrong.',
  });
  const imported = await folder.import('faq', '--visibility', 'public', '--submit');
  await step(imported['wrong.md'].no, 'return', { reason: 'It is wrong' });
  await folder.import('faq', '--submit');
  expect((await folder.publish('lead', 'faq'))['clean.md']).toMatchObject(refused(/somebody else must/));
  expect(await folder.publish('administrator', 'faq')).toMatchObject({
    'code': 1,
    'clean.md': { outcome: 'published' },
    'phone.md': refused(/13800138000/),
    'staff.md': { outcome: 'published' },
    'wrong.md': { outcome: 'skipped' },
  });
  expect((await get(imported['staff.md'].no, 'acme')).code).toMatch(/notFound/);
  await folder.write('faq/clean.md', 'Restart it twice.');
  await folder.write('faq/wrong.md', 'Right.');
  await folder.import('faq', '--submit');
  const seen = await get(imported['clean.md'].no, 'acme');
  expect([seen.body, seen.source]).toEqual(['Restart it.', undefined]);
  expect((await folder.publish('administrator', 'faq'))['wrong.md'].outcome).toBe('published');
});
