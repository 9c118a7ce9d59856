import { expect, test } from 'vitest';
import { demoLinkOf } from './demo/link.ts';
import { givenIn, withGiven } from './given.ts';
import { localServices } from './local-services.ts';
import { wantedPorts } from './ports.ts';
import { addressesOf } from './ready.ts';
import { services } from './services.ts';

const startedWith = (options = {}) =>
  localServices({ stories: true, ...options, dir: '/d' }, { PERENNIAL_SITE_FOLDERS: '/srv/erp' });
const intakeArgs = (list) => list.find(({ name }) => name === 'intake').args ?? [];

test('intake gets the demo’s argument from `up`, but not with --no-demo or from the list that `serve` runs', () => {
  expect(intakeArgs(startedWith().services)).toEqual(['--demo', '/d']);
  expect(intakeArgs(startedWith({ demo: false }).services)).toEqual([]);
  expect(intakeArgs(services)).toEqual([]);
});

test('scripts may run in the sample sites’ folders only for the demo’s runs', () => {
  const [own, ...added] = startedWith().serviceEnv.PERENNIAL_SITE_FOLDERS.split(',');
  expect(own).toBe('/srv/erp');
  expect(added).toContain('demo-vendor/demo-1=/d/demo-runs/demo-1');
  for (const flag of ['demo', 'stories', 'runs'])
    expect(startedWith({ [flag]: false }).serviceEnv, flag).toEqual({});
});

test('each demo has a link of its own, unless its URLs are public', () => {
  const defaults = addressesOf(wantedPorts(), { root: '/r', dir: '/d' });
  const linkWith = (env, password = 'one') =>
    demoLinkOf(withGiven(defaults, wantedPorts(), givenIn(env)), { people: { agent: { password } } });
  expect(linkWith({})).toMatch(/^http:\/\/localhost:4000\/sign-in\/demo#\w{32}$/);
  expect(linkWith({}, 'two')).not.toBe(linkWith({}));
  for (const env of [
    { CONSOLE_URL: 'https://desk.example' },
    { INTAKE_URL: 'https://desk.example' },
    { HOST: '192.0.2.7' },
  ])
    expect(linkWith(env)).toBeUndefined();
});
