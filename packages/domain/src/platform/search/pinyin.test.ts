import { expect, test } from 'vitest';
import { pinyinMatcher } from './pinyin.ts';

test.each([
  ['zengzhe', '曾喆', '曾喆'],
  ['Lyu Yue', '吕玥', '吕玥'],
  ['Lǚ Yuè', '吕玥', '吕玥'],
  ['kangda', '上海康达医疗', '康达'],
  ['wf', '王芳 Wang Fang', '王芳'],
  ['wf', '王芳芳', undefined],
  ['limin', '李明', undefined],
  ['xian', '西安工厂', '西安'],
  ['', '王芳', undefined],
  ['na'.repeat(200), '娜'.repeat(100), undefined],
])('pinyin finds its name and no other: %#', (typed, name, found) => {
  expect(pinyinMatcher(typed)(name)).toBe(found);
});
