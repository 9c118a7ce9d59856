import { expect, test } from 'vitest';
import { escapeRegExp } from './escape-regexp.ts';

test.each(['', 'u'])('an escaped text matches only itself, with the flags "%s"', (flags) => {
  const exactly = (text) => new RegExp(`^${escapeRegExp(text)}$`, flags);
  for (const text of ['\\^$.*+?()[]{}|/-', '工单　𠮷']) expect(text).toMatch(exactly(text));
  expect('axb').not.toMatch(exactly('a.b'));
});
