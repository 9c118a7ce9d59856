import { writeArticle } from '@perennial/features/desk/article/queries/testing/measure';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';

const from = 'wang.fang@acme.example';
let desk: Awaited<ReturnType<typeof openMailDesk>>;
let article = '';

beforeAll(async () => {
  desk = await openMailDesk();
  const { store } = desk.world;
  article = await writeArticle(store, 'north', ['如何补打标签', '在标签记录中选择补打。']);
  await writeArticle(store, 'north', ['如何导出对账单', '仅供内部使用。'], { visibility: 'internal' });
});
afterAll(() => desk.world.close());

test.each([
  ['标签怎么补打', '你好，如题。\n\n陈静', true],
  ['咨询', '请问怎么补打标签？\n王芳\n上海工厂仓储物流部', true],
  ['请教', '李工你好：标签要补打，怎么操作？', true],
  ['标签打出来是空白的', '换了色带也一样', false],
  ['对账单怎么导出', '如题', false],
])('the receipt of %s names an article only if the chat would quote it', async (subject, text, isNamed) => {
  await desk.send({ from, subject, text });
  const [receipt, ...others] = (await desk.mails()).filter(({ to }) => to.toLowerCase() === from);
  expect(others).toEqual([]);
  expect(receipt.text.includes('在标签记录中选择补打。')).toBe(isNamed);
  expect(receipt.text.match(/https:\S+\/knowledge\/K-\d+/g)).toEqual(
    isNamed ? [`https://desk.example/knowledge/${article}`] : null,
  );
});
