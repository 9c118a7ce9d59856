/** The commands against intake itself: what they send is what it takes, what it answers is what they read. */

import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { pageColumns, widthOf } from '@perennial/cli-kit/output/fit';
import { registers } from '@perennial/domain/customers/register/schema';
import { aBody } from '@perennial/features/testing/tenant';
import { openWorld, type World } from '@perennial/features/testing/world';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { folderWith } from '../../testing/files.ts';
import { type Served, serve } from '../../testing/serve.ts';
import { terminal } from '../../testing/terminal.ts';

let world: World;
let served: Served;
let folder: Awaited<ReturnType<typeof folderWith>>;
let perennial: (...argv: string[]) => Promise<{ code: number; out: string; err: string }>;

beforeAll(async () => {
  world = await openWorld();
  served = await serve(world.app);
  folder = await folderWith({ 'holidays-2040.csv': 'date,kind,name\n2040-01-02,holiday,Founders Day\n' });
  for (const name of ['annual-contract.yaml', 'cn-office.yaml', 'sites.yaml', 'release.yaml', 'upgrade.yaml'])
    await copyFile(
      fileURLToPath(new URL(`../../../examples/${name}`, import.meta.url)),
      join(folder.dir, name),
    );
  // Intake's test world has a contract of the example's id already.
  const contract = join(folder.dir, 'annual-contract.yaml');
  const text = await readFile(contract, 'utf8');
  await writeFile(contract, text.replace('id: acme-2026', 'id: acme-annual'));
  const cli = terminal({ cwd: folder.dir });
  perennial = (...argv) => {
    world.clock.now += 1000;
    return cli('--intake', served.url, '--key', world.secrets.lead, ...argv);
  };
});
afterAll(async () => {
  await served.close();
  await folder.remove();
  await world.close();
});

const fine = async (...argv: string[]): Promise<string> => {
  const { code, out, err } = await perennial(...argv);
  expect({ argv, code, err }).toEqual({ argv, code: 0, err: '' });
  for (const line of out.split('\n')) expect(widthOf(line)).toBeLessThanOrEqual(pageColumns);
  return out;
};

test('a contract that names a calendar nobody has applied is refused with its lines', async () => {
  const { code, err } = await perennial('contract', 'apply', 'annual-contract.yaml');
  expect(code).toBe(2);
  expect(err).toMatch(/^annual-contract\.yaml:\d+ \S+ Calendar cn-office does not exist/m);
});

test('so are those an upgrade begins with; a fault of a list has its line', async () => {
  expect(await fine('register', 'import', 'sites', 'sites.yaml')).toBe(
    'sites: created 3, updated 0, unchanged 0\n',
  );
  expect(await fine('release', 'add', 'release.yaml')).toContain('erp@8.5.0');
  expect(await fine('upgrade', 'validate', '--offline', 'upgrade.yaml')).toContain('No problems found.');
  const faulty = join(folder.dir, 'faulty.yaml');
  await writeFile(faulty, '- id: a\n  name: A\n  customer: acme\n  target:\n    kind: scrpt\n- id: b\n');
  const { code, err } = await perennial('register', 'import', 'sites', 'faulty.yaml');
  expect(code).toBe(2);
  expect(err).toMatch(/^faulty\.yaml:5 \/0\/target\/kind Use one of: script, agent, compose\.$/m);
  expect(err).toMatch(/^faulty\.yaml:6 \/1\/customer This field is required/m);
});

test.each(Object.keys(registers))('the template of %s imports as printed, and as JSON', async (name) => {
  // The templates name rows of the demo.
  const lead = world.scopeOf('lead');
  const people = ['chen-jie', 'li-wei', 'wu-tao'].map((id) => registers.people.parse({ id, name: id }));
  await world.store.registers.put(lead, 'people', people, undefined);
  await world.store.registers.put(lead, 'groups', [{ id: 'data', name: 'Data', members: [] }], undefined);
  const file = name === 'sites' ? 'template.yaml' : 'template.csv';
  await writeFile(join(folder.dir, file), (await perennial('register', 'example', name)).out);
  await writeFile(
    join(folder.dir, 'template.json'),
    (await perennial('register', 'example', name, '--json')).out,
  );
  expect(await fine('register', 'import', name, file)).toMatch(
    /^[a-z-]+: created \d, updated 0, unchanged \d\n$/,
  );
  expect(await fine('register', 'import', name, 'template.json')).toMatch(
    /created 0, updated 0, unchanged [1-9]\n$/,
  );
});

test('an import shows the changed fields and what it ignored; --replace resets the others', async () => {
  await writeFile(join(folder.dir, 'phone.csv'), '序号,工号,姓名,手机号\n1,li.wei,Li Wei,13800000001\n');
  expect(await fine('register', 'import', 'people', 'phone.csv', '--dry-run')).toBe(
    'people: created 0, updated 1, unchanged 0\nChanged fields:\n  li.wei contacts.phone: (empty) -> "13800000001"\nNot imported:\n  The unknown column "序号" was ignored.\nDry run: nothing was saved.\n',
  );
  expect(
    await fine('register', 'import', 'people', 'phone.csv', '--dry-run', '--replace', '--lang', 'zh-CN'),
  ).toContain('li.wei manager："zhao.min" -> （空）');
});

test('the shipped files are taken: calendar, contract, the example notice', async () => {
  expect(await fine('calendar', 'import', 'cn-office.yaml')).toMatch(/^Version +1$/m);
  expect(await fine('contract', 'diff', 'annual-contract.yaml')).toContain(
    'This contract does not exist yet',
  );
  expect(await fine('contract', 'apply', 'annual-contract.yaml', '--dry-run')).toContain('nothing was saved');
  expect(await fine('contract', 'apply', 'annual-contract.yaml', '--reason', 'first')).toMatch(
    /^Version +1$/m,
  );
  expect(await fine('contract', 'apply', 'annual-contract.yaml')).toContain('Nothing changed');
  expect(await fine('contract', 'diff', 'annual-contract.yaml')).toBe('No differences.\n');
  const dry = await fine('calendar', 'import', 'holidays-2040.csv', '--dry-run');
  expect(dry).toMatch(/^Affected contracts +acme-annual v2$/m);
  const bare = await perennial('calendar', 'import', 'holidays-2040.csv');
  expect([bare.code, bare.err.split('\n').at(-2)]).toEqual([2, 'A reason is required. Add --reason TEXT.']);
  const done = await fine(
    'calendar',
    'import',
    'holidays-2040.csv',
    '--title',
    'Example',
    '--issuer',
    'nobody',
    '--reason',
    'the notice is out',
  );
  expect(done).toMatch(/^Affected contracts +acme-annual v2$/m);
});

test('everything that is read is there', async () => {
  expect(await fine('calendar', 'list')).toMatch(/^cn-office +2 .*cn 2040\s+v1/m);
  expect(await fine('calendar', 'show', 'cn-office', '--year', '2040')).toContain('Founders Day');
  expect(await fine('calendar', 'export', 'cn-office', '--year', '2026')).toContain(
    'DTSTART;VALUE=DATE:20260214',
  );
  await fine('calendar', 'impact');
  expect(await fine('contract', 'list')).toMatch(/^acme-annual +2 /m);
  expect(await fine('contract', 'show', 'acme-annual')).toMatch(/^Calendars +cn-office v2$/m);
  expect(await fine('contract', 'versions', 'acme-annual')).toMatch(/^1 .* first$/m);
  expect(await fine('contract', 'diff', 'acme-annual')).toContain('cn-office version 2');
  await fine('contract', 'impact', 'acme-annual');
  expect(await fine('contract', 'entitlements', 'acme-annual')).toMatch(/^Training +2026 +days +6 /m);
  expect(
    await fine(
      'credit',
      'list',
      '--contract',
      'acme-annual',
      '--period',
      '2026-Q1',
      '--state',
      'proposed,agreed',
    ),
  ).toBe('No results.\n');
});

test('an amendment that lies ahead names its run, and --wait does not wait for its day', async () => {
  const text = await readFile(join(folder.dir, 'annual-contract.yaml'), 'utf8');
  await writeFile(join(folder.dir, 'next.yaml'), text.replace('updateEvery: 2h', 'updateEvery: 3h'));
  const argv = ['next.yaml', '--effective-from', '2026-07-01', '--wait', '30', '--reason', 'slower'];
  const { code, out, err } = await perennial('contract', 'apply', ...argv);
  expect(code).toBe(0);
  expect(out).toMatch(/^\/levels\/P1\/updateEvery +2h +3h$/m);
  expect(err).toContain('2026-07-01 00:00:00');
  const [, run = ''] = /\(run (\S+)\)/.exec(out) ?? [];
  expect(await fine('run', 'show', run)).toMatch(/^State +waiting$/m);
});

test('offline and at intake a file has the same faults in the same lines', async () => {
  const text = await readFile(join(folder.dir, 'annual-contract.yaml'), 'utf8');
  const faulty = text
    .replace('to: 2026-12-31', 'to: 2025-12-31')
    .replace('  migration: {', '  migrations: {');
  await writeFile(join(folder.dir, 'faulty.yaml'), faulty);
  const offline = await perennial('contract', 'validate', 'faulty.yaml');
  const refused = await perennial('contract', 'apply', 'faulty.yaml');
  expect([offline.code, refused.code]).toEqual([1, 2]);
  const found = (said: string) =>
    said.split('\n').filter((line) => line.startsWith('faulty.yaml:') && /:\d+ /.test(line));
  expect(found(offline.out).length).toBeGreaterThan(2);
  expect(found(refused.err)).toEqual(found(offline.out));
});

test('what is not there is 4', async () => {
  for (const argv of [
    ['contract', 'show', 'x'],
    ['calendar', 'show', 'x'],
    ['credit', 'agree', 'x', '--reason', 'y'],
    ['run', 'show', 'x'],
  ])
    expect((await perennial(...argv)).code).toBe(4);
});

test('an amendment of the past shows what the owner must sign, and is listed', async () => {
  await world.as('agent', 'POST', '/v1/tickets', { body: aBody({ site: 'bohai-tianjin' }) });
  const { file } = JSON.parse((await world.as('lead', 'GET', '/v1/contracts/bohai-2026/source')).text);
  await writeFile(join(folder.dir, 'past.json'), JSON.stringify({ ...file, from: '2026-01-03' }));
  expect(await fine('contract', 'apply', 'past.json', '--reason', 'late start')).toMatch(
    /2026-01-01 → 2026-01-03.*Nothing has changed yet/s,
  );
  expect(await fine('contract', 'concessions', 'bohai-2026')).toMatch(/amendment-\S+ +Awaiting signature/);
});
