import { expect, test } from 'vitest';
import { encodeLogin, isDatabaseUrl } from './database-url.ts';

test.each(['Rd@2027#x', 'a/b?c=d', '12/34', 'p@h/x', '100%', 'a:b [c]\\', '密码@1', '#', '%zz@'])(
  'the password %s reaches the driver as it was typed',
  (password) => {
    const url = new URL(encodeLogin(` mysql://me@corp:${password}@127.0.0.1:5906/zt001?ssl-mode=REQUIRED\n`));
    expect([url.username, url.password].map(decodeURIComponent)).toEqual(['me@corp', password]);
    expect(url.host + url.pathname + url.search).toBe('127.0.0.1:5906/zt001?ssl-mode=REQUIRED');
    expect(encodeLogin(url.href)).toBe(url.href);
  },
);

test.each([
  'mysql://reader:Rd%402027%23x@[::1]:3306/erp',
  'postgres://db:5432/erp?user=me@corp&password=a@b',
  'postgresql:///erp?host=/run/postgresql',
  'postgresql://me@/erp?host=/run/postgresql',
])('%s stays as it is', (text) => {
  expect([isDatabaseUrl(text), encodeLogin(text)]).toEqual([true, text]);
});

test.each([
  'mysql://reader:Rd@2027#x',
  'mysql://reader:secret/erp',
  'mysql://u:p@db:99999/erp',
  'mysql://u:p@db/a@b',
  'jdbc:mysql://db/erp',
  'https://u:p#@example.com',
])('%s is no connection string', (text) => {
  expect([isDatabaseUrl(text), encodeLogin(text)]).toEqual([false, text]);
});
