import { expect, test } from 'vitest';
import { imapKind, withPreset } from './email.ts';

const address = 'support@vendor.example';

test.each([
  [{ provider: 'tencent' }, { host: 'imap.exmail.qq.com', trustedServers: [], tokenUrl: undefined }],
  [
    { provider: 'netease', address: 'Desk@126.com' },
    { host: 'imap.126.com', trustedServers: ['netease'] },
  ],
  [
    { provider: 'aliyun', host: 'own.example' },
    { host: 'own.example', port: 993, security: 'tls' },
  ],
  [
    { provider: 'gmail', trustedServers: ['own'] },
    { trustedServers: ['own'], tokenUrl: undefined },
  ],
  [{ provider: 'gmail', clientId: 'app' }, { tokenUrl: 'https://oauth2.googleapis.com/token' }],
  [
    { provider: 'microsoft365-cn', clientId: 'app', directoryId: 'd' },
    {
      host: 'partner.outlook.cn',
      tokenUrl: 'https://login.partner.microsoftonline.cn/d/oauth2/v2.0/token',
      scope: 'https://partner.outlook.cn/.default',
    },
  ],
  [
    { provider: 'microsoft365', clientId: 'app', directoryId: 'd' },
    {
      tokenUrl: 'https://login.microsoftonline.com/d/oauth2/v2.0/token',
      scope: 'https://outlook.office365.com/.default',
    },
  ],
])('the preset completes %j', (settings, expected) => {
  expect(withPreset(imapKind.settings.parse({ address, ...settings }))).toMatchObject(expected);
});

test.each([
  [{}, 'host'],
  [{ provider: 'microsoft365' }, 'directoryId'],
  [{ provider: 'microsoft365-cn' }, 'directoryId'],
])('%j lacks %s', (settings, field) => {
  expect(imapKind.settings.safeParse({ address, ...settings }).error?.issues).toMatchObject([
    { path: [field] },
  ]);
});
