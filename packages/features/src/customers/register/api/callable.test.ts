import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { describe, expect, test } from 'vitest';
import { type Callable, callableFaults } from './callable.ts';

const at = (i: number) => `/rows/${i}`;
const put = (name: RegisterName, row: object, open: Callable = {}) => {
  return callableFaults(name, 'north', [{ id: 'ok' }, { id: 'acme-sh', ...row }], at, open);
};

describe('a webhook', () => {
  const hook = (url: string, webhookAllow?: string[]) => put('webhooks', { url }, { webhookAllow });

  test('goes anywhere by https', () => {
    expect(hook('https://acme.example:8443/hook')).toEqual([]);
  });
  test.each([
    'http://acme.example/hook',
    'HTTP://ACME.EXAMPLE/hook',
    'ftp://acme.example/hook',
    'file:///etc/passwd',
    'javascript:alert(1)',
    'no address',
  ])('%s is a 422 that names the row and the remedy', (url) => {
    expect(hook(url)).toMatchObject([
      { path: '/rows/1/url', code: 'scheme', message: expect.stringContaining('https') },
    ]);
  });
  test.each(['https://127.0.0.1/', 'https://[::1]/', 'https://10.1.2.3/', 'https://169.254.169.254/'])(
    '%s is inside, and nobody has named it',
    (url) => {
      expect(hook(url)).toMatchObject([
        { path: '/rows/1/url', code: 'address', message: expect.stringContaining('are not allowed') },
      ]);
    },
  );
  test('a host that is named may be inside and go without TLS, on its own port only', () => {
    expect(hook('http://10.1.2.3:8080/hook', ['10.1.2.3:8080'])).toEqual([]);
    expect(hook('http://10.1.2.3:8081/hook', ['10.1.2.3:8080'])).toHaveLength(1);
    expect(hook('http://10.1.2.3:8081/hook', ['10.1.2.3'])).toEqual([]);
    expect(hook('ftp://10.1.2.3:8080/hook', ['10.1.2.3:8080'])).toHaveLength(1);
  });
  test('no list opens the metadata service', () => {
    expect(hook('http://169.254.169.254/', ['169.254.169.254', '169.254.0.0/16'])).toHaveLength(1);
  });
});

describe('a site and the steps at sites', () => {
  const url = 'http://erp.acme.local:8080/';
  const forOne = { siteAllow: [{ of: 'north/acme-sh', target: 'erp.acme.local:8080' }] };
  const step = (address: string) => ({ id: 's', how: 'http', url: address });

  test('what is open to a site is taken for that site alone', () => {
    expect(put('sites', { url }, forOne)).toEqual([]);
    expect(put('sites', { id: 'acme-suzhou', url }, forOne)).toHaveLength(1);
    expect(
      put('sites', { url }, { siteAllow: [{ of: 'south/acme-sh', target: 'erp.acme.local:8080' }] }),
    ).toHaveLength(1);
    expect(put('sites', { url })).toMatchObject([
      {
        path: '/rows/1/url',
        code: 'scheme',
        message: expect.stringContaining('PERENNIAL_SITE_ALLOW'),
      },
    ]);
  });
  test('every step of a module is judged, and named by its place', () => {
    const row = {
      checks: [step('https://erp.example/'), step(url), step('site:/health')],
      rollbackSteps: [step('https://10.0.0.1/undo')],
    };
    expect(put('modules', row)).toMatchObject([
      { path: '/rows/1/checks/1/url', code: 'scheme' },
      { path: '/rows/1/rollbackSteps/0/url', code: 'address' },
    ]);
    expect(put('modules', { checks: row.checks }, forOne)).toEqual([]);
    expect(put('modules', { checks: [{ id: 'q', how: 'sql', query: 'select 1' }] })).toEqual([]);
  });
  test('what a webhook may is not what a site may, nor the other way round', () => {
    expect(put('sites', { url }, { webhookAllow: ['erp.acme.local:8080'] })).toHaveLength(1);
    expect(put('webhooks', { url }, { siteAllow: [{ target: 'erp.acme.local:8080' }] })).toHaveLength(1);
  });
});

test('other registers are not looked at', () => {
  expect(put('groups', { url: 'http://erp.example' })).toEqual([]);
});
