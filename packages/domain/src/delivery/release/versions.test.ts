import semver from 'semver';
import { expect, test } from 'vitest';
import { registerAgentBody } from '../upgrade/agent/schema.ts';
import { targetRef } from '../upgrade/target/schema.ts';
import { releaseFile } from './schema.ts';
import { compareVersions, isSameVersion, isWithin, platformVersion, range, version } from './versions.ts';

const ascending = [
  '7.4 beta',
  '7.4rc2',
  '7.4 RC10',
  '7.4',
  '7.4.25',
  '7.10',
  '8.1.0',
  '8.1.0.9',
  '8.1.0.20230608',
  '10.0.0-SP2',
  '10.0',
  '10.0 HF9',
  '10.0 SP2',
  '10.0 SP2 Patch 1',
  '10.0sp10',
  '10.0.1',
  'V16.1',
  '17.0',
  '2024.01.15',
  '2024.2.1',
];

test('versions are kept as written, and ordered', () => {
  for (const [i, a] of ascending.entries()) {
    expect(version.parse(a)).toBe(a);
    expect(isWithin(a, range.parse(a)), a).toBe(true);
    for (const [j, b] of ascending.entries())
      expect(compareVersions(a, b), `${a}, ${b}`).toBe(Math.sign(i - j));
  }
  expect([
    isSameVersion('V16.1', '16.1.0'),
    isSameVersion('7.4', '7.4.1'),
    isSameVersion('?', '7.4'),
  ]).toEqual([true, false, false]);
});

test.each(['latest', '7..4', '7.4 SP', '7.4/..', '7.4@1', '7.4; ls', '10.0 final'])(
  '%j is refused',
  (text) => {
    expect([version.safeParse(text).success, range.safeParse(text).success]).toEqual([false, false]);
  },
);

test.each([
  ['>= 10.0 SP2 <10.0 SP10', ['10.0 SP2', '10.0 SP2 Patch 1']],
  ['>8.1.0.9 <9', ['8.1.0.20230608']],
  ['8.1.0.x', ['8.1.0', '8.1.0.9', '8.1.0.20230608']],
  ['^8.1.0.10', ['8.1.0.20230608']],
  ['~10.0 SP 3', ['10.0sp10', '10.0.1']],
  ['V16 - V17.0 || 2024.01', ['V16.1', '17.0', '2024.01.15']],
  ['>2024.01.15', ['2024.2.1']],
])('the range %s', (text, within) => {
  expect(ascending.filter((one) => isWithin(one, range.parse(text)))).toEqual(within);
});

test('semantic versions and ranges mean what they mean to npm', () => {
  const all = [
    '0.0.3',
    '1.2.0-1',
    '1.2.0-rc10',
    '1.2.0-rc2',
    '1.2.0-sp1',
    '1.2.0',
    '1.2.9',
    '1.3.0-rc.1',
    '2.0.0',
  ];
  for (const a of all) {
    for (const b of all) expect(compareVersions(a, b)).toBe(semver.compare(a, b));
    for (const text of ['*', '1.2', '>1.2', '<=1.2', '^0.0.3 || ~1.2.0', '1.2.0 - 2', '<1.3.0'])
      expect(isWithin(a, text)).toBe(semver.satisfies(a, text, { includePrerelease: true }));
  }
});

test('a platform keeps its service pack and its fourth number', () => {
  expect(['SLES 15 SP4', 'Ubuntu 22.04 LTS', '19.3.0.1', '16.3-1.pgdg', 'none'].map(platformVersion)).toEqual(
    ['15 SP4', '22.04', '19.3.0.1', '16.3', undefined],
  );
});

test.each([{ zh: '批次' }, { en: '批次' }, '批次'])('the notes %j serve both languages', (notes) => {
  expect(releaseFile.shape.notes.parse(notes)).toEqual({ zh: '批次', en: '批次' });
});

test.each(['D:\\ERP', 'd:/erp', '\\\\server\\erp'])(
  'the folder %s suits an agent, but no script',
  (folder) => {
    expect(registerAgentBody.parse({ id: 'a', site: 's', folder })).toMatchObject({ folder });
    for (const { error } of [
      targetRef.safeParse({ kind: 'script', folder }),
      registerAgentBody.safeParse({ id: 'a', site: 's', folder, facts: 'ver' }),
    ])
      expect(error?.issues.map(({ message }) => message)).toEqual([
        expect.stringContaining('not supported on Windows'),
      ]);
  },
);
