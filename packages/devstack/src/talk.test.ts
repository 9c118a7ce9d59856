import { expect, test } from 'vitest';
import { givenIn, withGiven } from './given.ts';
import { wantedPorts } from './ports.ts';
import { addressesOf } from './ready.ts';
import { summary } from './talk.ts';

const printed = (env: Record<string, string>, mongodb?: string): string => {
  const defaults = addressesOf(wantedPorts(), { root: '/r', dir: '/d', mongodb });
  return summary({ ...withGiven(defaults, wantedPorts(), givenIn(env)), pids: {} }, '/d');
};

test('the table shows the given URLs and where the processes listen', () => {
  const text = printed({ INTAKE_URL: 'https://desk.example/', HOST: '::1' });
  expect(text).toContain('https://desk.example/docs  (locally http://[::1]:4100)');
  expect(text).toContain('perennial init --data /d ');
});

test.each([
  'smtp://user:hunter2@mail.example:587',
  'smtp://user:a@b/hunter2@mail.example:587',
  'smtp://mail.example:587/?auth.pass=hunter2&pool=true',
])('the table names the mail server of %s without its password', (SMTP_URL) => {
  const text = printed({ SMTP_URL }, 'mongodb://db.example/p?tlsCertificateKeyFilePassword=hunter2');
  expect(text).toContain('mail.example:587');
  expect(text).toContain('db.example');
  expect(text).not.toContain('hunter2');
});

test('init is suggested only for a store without a vendor', () => {
  const ready = { ...addressesOf(wantedPorts(), { root: '/r', dir: '/d' }), pids: {} };
  expect(summary(ready, '/d')).toContain('perennial init');
  expect(summary({ ...ready, hasVendor: true }, '/d')).not.toContain('perennial init');
});
