import { type Caller, openWorld } from '@perennial/features/testing/world';
import { afterAll, expect, test } from 'vitest';
import { serve } from '../../testing/serve.ts';
import { terminal } from '../../testing/terminal.ts';

const world = await openWorld();
const served = await serve(world.app);
afterAll(async () => {
  await served.close();
  await world.close();
});

const retention = (line: string, as: Caller = 'administrator') =>
  terminal()('--intake', served.url, '--key', world.secrets[as], 'retention', ...line.split(' '));

test('periods are off at first, and are set and turned off one by one, for one vendor', async () => {
  const unset = /Unlimited.*Unlimited.*400 days.*None/s;
  expect((await retention('show')).out).toMatch(unset);
  await retention('set --deliveries 90 --original-mails 365 --reason policy');
  expect((await retention('set --deliveries off --reason policy')).out).toMatch(/Unlimited.*365 days/s);
  expect((await retention('show', 'otherAdministrator')).out).toMatch(unset);
});

test.each(['--deliveries 29', '--probe-results 399', '--original-mails soon'])(
  '%s is refused',
  async (option) => {
    expect((await retention(`set ${option} --reason policy`)).code).toBe(2);
  },
);

test('a hold shows in the preview, outlasts a change of periods, and cannot be released by a lead', async () => {
  await retention('hold --reason lawsuit');
  expect((await retention('set --deliveries 30 --reason policy')).out).toContain('lawsuit');
  expect((await retention('release --reason settled', 'lead')).code).toBe(3);
  expect((await retention('preview --deliveries 60')).out).toMatch(/0 to delete.*nothing is purged/s);
  expect((await retention('release --reason settled')).out).not.toContain('lawsuit');
});
