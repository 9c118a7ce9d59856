import { expect, test } from 'vitest';
import { findPersonalDetails } from './personal-details.ts';
import { plainTextOf } from './rules.ts';

const known = { name: ['王芳', 'Li Wei', 'Al', '', '张'], customer: ['康达医疗（苏州）', 'A+B Medical'] };
const found = (text) => findPersonalDetails(text, known).map(({ kind, text }) => `${kind} ${text}`);

test.each([
  ['请联系王芳，电话13812345678。', ['phone 13812345678', 'name 王芳']],
  ['手机：＋８６　１３８１２３４５６７８', ['phone １３８１２３４５６７８']],
  ['call +86 138-1234-5678 or +49 30 1234567', ['phone +86 138-1234-5678', 'phone +49 30 1234567']],
  ['座机 0512-66778899 或 (021) 6677 8899', ['phone 0512-66778899', 'phone (021) 6677 8899']],
  ['发到wang.fang@kangda.example即可', ['email wang.fang@kangda.example']],
  ['身份证32050119900307123X', ['id-number 32050119900307123X']],
  ['服务器 192.168.10.25:1521 无法连接', ['ip-address 192.168.10.25']],
  ['康达医疗(苏州)的刘经理反馈', ['customer 康达医疗(苏州)', 'name 刘经理']],
  ['LI WEI and Mrs. Brown of a+b medical', ['customer a+b medical', 'name LI WEI', 'name Mrs. Brown']],
])('flags %s', (text, details) => {
  expect(found(text)).toEqual(details);
});

test.each([
  '批号 13812345678，共 3 张',
  'UDI (01)06901234567892(10)13812345678(17)270131',
  '单据 SO-13812345678 于 2026-01-05 09:30 过账',
  'Also upgrade to v10.2.0.4, or 版本 11.2.0.4, or 1.3.0.2',
  `![](attachment:${'13812345678a'.repeat(6).slice(0, 64)})`,
])('leaves %s', (text) => {
  expect(found(text)).toEqual([]);
});

test('search gets the words of an article without its markup', () => {
  const body = `## 方法\n\n- **重启** [服务](https://example.com) \`order_line\` 1\\. ![截图](attachment:${'a'.repeat(64)})`;
  expect(plainTextOf(body)).toBe('方法\n\n重启 服务 order_line 1. ');
  expect(plainTextOf('| 字段 | a\\|b |\n|---|---|\n| 批号 | 必填 |')).toBe('字段 · a|b\n\n批号 · 必填');
});
