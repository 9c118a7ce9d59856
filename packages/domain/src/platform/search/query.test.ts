import { expect, test } from 'vitest';
import { clausesOf } from './query.ts';

const wordsOf = (text: string) =>
  clausesOf(text).flatMap(({ pattern, weight, rankOnly, variant }) =>
    weight >= 1 && !rankOnly && !variant ? pattern : [],
  );

test.each([
  ['请问会计怎么登录呢', ['会计', '登录']],
  ['往来 在途 余额', ['对账单', '往来', '在途', '余额']],
  ['厂家', ['供应商', '厂家']],
  ['怎么', ['怎么']],
])('%s is searched as %j', (text, words) => {
  expect(wordsOf(text)).toEqual(words);
});
