import { dictionary } from '@zxcvbn-ts/language-common';
import { expect, test } from 'vitest';
import { isCommonPassword } from './common-password.ts';

test('every listed password of the required length is common', async () => {
  const long = dictionary['passwords-common'].filter(({ length }) => length >= 12);
  expect(long.length).toBeGreaterThan(100);
  for (const password of long) expect(await isCommonPassword(password), password).toBe(true);
});

test.each([
  'Password1234',
  'P@ssw0rd2026!',
  'passwordpassword',
  'aaaaaaaaaaaa',
  '123456789012',
  'Admin@123456',
  'Woaini5201314',
  'Aa1234567890',
  '1qaz2wsx3edc',
  'ｐａｓｓｗｏｒｄ１２３４',
  'Perennial2026',
  'Huaxin@123456',
  '            ',
])('"%s" is common', async (password) => {
  expect(await isCommonPassword(password, ['huaxin'])).toBe(true);
});

test.each([
  'violet kettle on the roof',
  '窗外的梧桐树今年长得特别高',
  'k7Qm-x2Vd9_Lp',
  '839204718265093',
  'huaxin ferry at dusk',
])('"%s" is accepted', async (password) => {
  expect(await isCommonPassword(password, ['huaxin'])).toBe(false);
});
