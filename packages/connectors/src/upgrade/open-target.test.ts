import { errorText } from '@perennial/messages/coded-error';
import { localize } from '@perennial/messages/localize';
import { expect, test } from 'vitest';
import { noDeps } from '../testing/deps.ts';
import { openTarget, targetHostOf } from './open-target.ts';

const host = targetHostOf(
  {
    ...noDeps,
    siteAllow: [],
    siteFolders: [{ target: '/srv/staging' }, { of: 'north/acme', target: '/srv/erp' }],
  },
  { tenant: 'north', site: 'acme' },
);

test.each(['/srv/erp', '/srv/erp/1', '/srv/staging'])(
  '%s of this machine is open to the site',
  async (folder) => {
    await expect(openTarget({ kind: 'script', folder }, host)).resolves.toBeDefined();
  },
);

test.each(['/srv', '/srv/erp2', '/etc'])('%s is not', async (folder) => {
  const opened = openTarget({ kind: 'compose', project: 'erp', folder }, host);
  await expect(opened).rejects.toThrow('PERENNIAL_SITE_FOLDERS');
  expect(localize(await opened.catch(errorText), 'zh-CN')).toContain('请填写 SSH 主机');
});

test('a missing secret is reported before anything runs', async () => {
  const ref = { kind: 'script', folder: '/srv/erp', env: { DB: 'secret:ERP_DB' } } as const;
  await expect(openTarget(ref, host)).rejects.toThrow('there is no secret secret:ERP_DB');
});
