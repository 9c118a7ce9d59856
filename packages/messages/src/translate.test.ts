import { expect, test } from 'vitest';
import { defineMessages } from './translate.ts';

const messages = defineMessages(
  { rows: '{table} has {n, plural, one {# row} other {# rows}}', flag: 'Use --site <id>' },
  { rows: '{table} 有 {n} 行', flag: '请使用 --site <id>' },
);

test('formats plurals in each language', () => {
  expect(messages('en')('rows', { table: 'lots', n: 1 })).toBe('lots has 1 row');
  expect(messages('en')('rows', { table: 'lots', n: 1200 })).toBe('lots has 1,200 rows');
  expect(messages('zh-CN')('rows', { table: 'lots', n: 2 })).toBe('lots 有 2 行');
});

test('parameters and angle brackets stay text', () => {
  expect(messages('en')('rows', { table: "{n} <b>'", n: 2 })).toBe("{n} <b>' has 2 rows");
  expect(messages('zh-CN')('flag')).toBe('请使用 --site <id>');
});
