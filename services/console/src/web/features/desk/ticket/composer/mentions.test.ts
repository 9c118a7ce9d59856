import { expect, test } from 'vitest';
import { mentionAt, mentionsIn } from './mentions.ts';

const people = [
  { id: 'li-wei', name: '李伟' },
  { id: 'li-weiming', name: '李伟明' },
  { id: 'li-wei-2', name: '李伟' },
  { id: 'ann', name: 'Ann Lee' },
];

test.each([
  ['请@李伟明看一下', [], ['li-weiming']],
  ['请＠李伟看一下', ['li-wei-2'], ['li-wei-2']],
  ['@Ann Lee and @ann, @li-wei.', [], ['ann', 'li-wei']],
  ['write to bob@ann.example, or @anna', [], []],
  ['the name was deleted again', ['ann'], []],
])('%s', (text, picked, ids) => {
  expect(mentionsIn(text, people, picked).map(({ id }) => id)).toEqual(ids);
});

test('a mention is being typed until the next space', () => {
  expect(mentionAt('问一下@李 later', 5)).toEqual({ start: 3, query: '李' });
  expect([mentionAt('@李伟 ', 4), mentionAt('bob@ann', 7)]).toEqual([undefined, undefined]);
});
