import { markdownText } from '@perennial/domain/text/rules';
import { expect, test } from 'vitest';
import { asReplyText } from './reply-text.ts';

test.each([
  ['总账 \\> 期末处理\\\n1\\. 选12月', '总账 > 期末处理\n1. 选12月'],
  ['## 步骤\n点 **导出\\!**\n![图](a.png)', '步骤\n点 导出!'],
  ['Open `\\\\erp\\#share` or C:\\Temp', 'Open \\\\erp\\#share or C:\\Temp'],
  ['```sh\n# as root\nls **/a/**\n```', '# as root\nls **/a/**'],
  ['See [the manual](https://vendor.example/m)', 'See the manual (https://vendor.example/m)'],
])('%j is inserted as %j', (markdown, text) => expect(asReplyText(markdown)).toBe(text));

test('a ticket’s text comes back from an article as it was typed', () => {
  const text = '1. 总账 > 反结账 +/- **2** [x] <b> a_b C:\\erp https://vendor.example/a_b';
  expect(asReplyText(markdownText(text))).toBe(text);
});
