import { expect, test } from 'vitest';
import { readOptions } from './options.ts';

test.each([
  [[], ['none', 'none', 'wrong-totals', 'none', 'none']],
  [
    ['--sites=2', '--fault=lost-column'],
    ['none', 'lost-column'],
  ],
  [
    ['--sites=3', '--faulty=0'],
    ['none', 'none', 'none'],
  ],
])('%j plants %j', (args, faults) => {
  expect(readOptions(args).sites).toEqual({ faults, agent: 2 });
});

test.each([
  [['--sites=1'], /^--sites must be a whole number from 2$/],
  [['--faulty=6'], /^--faulty must be one of the 5 sites/],
  [['--fault=wrong-total', '--minutes=ten'], /^--fault must be one of wrong-totals, .*\n--minutes must be/],
])('%j is refused by name', (args, message) => {
  expect(() => readOptions(args)).toThrow(message);
});
