import { expect, test } from 'vitest';
import { portBaseOf } from './options.ts';

test('PORT applies unless the flag is given', () => {
  expect(portBaseOf(undefined, {})).toBeUndefined();
  expect(portBaseOf(undefined, { PORT: '5000' })).toBe(5000);
  expect(portBaseOf('6000', { PORT: '5000' })).toBe(6000);
});

test.each([
  [undefined, { PORT: 'http' }, /PORT must be/],
  ['many', {}, /--port-base must be a whole number/],
  ['80', {}, /1024/],
  ['65000', {}, /64000/],
])('%j is refused by name', (flag, env, message) => {
  expect(() => portBaseOf(flag, env)).toThrow(message);
});
