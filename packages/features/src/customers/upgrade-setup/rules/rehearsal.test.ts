import { expect, test } from 'vitest';
import { stagingRemedy } from './rehearsal.ts';

const upgrades = [
  { no: 'U-2', release: { version: '8.2' }, staging: 'pending', outcome: 'aborted' },
  { no: 'U-1', release: { version: '8.2' }, staging: 'stays' },
];

test.each([
  ['8.1', '8.2', '8.3', 'perennial upgrade retry U-1 --site stg'],
  ['8.2', '8.1', '8.2', 'perennial upgrade rollback U-1 --site stg'],
  ['8.2', '8.2', '8.3', undefined],
])('staging at %s, for a release from %s to %s', (installed, from, version, command) => {
  const staging = { id: 'stg', inventory: { installed: [{ product: 'erp', version: installed }] } };
  expect(stagingRemedy({ product: 'erp', from, version }, staging, upgrades)?.message.split('"')[1]).toBe(
    command,
  );
});

test('a staging site that is about to follow is waited for', () => {
  const staging = { id: 'stg', inventory: { installed: [{ product: 'erp', version: '8.1' }] } };
  const running = [{ no: 'U-1', release: { version: '8.2' }, staging: 'following' }];
  expect(stagingRemedy({ product: 'erp', from: '8.2', version: '8.3' }, staging, running).message).toMatch(
    /U-1.*Wait/,
  );
});

test('a staging site that is behind can also rehearse a release with a wider range', () => {
  const staging = { id: 'stg', inventory: { installed: [{ product: 'erp', version: '8.1' }] } };
  const ended = [{ no: 'U-1', release: { version: '8.2' }, staging: 'stays' }];
  expect(stagingRemedy({ product: 'erp', from: '8.2', version: '8.3' }, staging, ended).message).toContain(
    '--from ">=8.1"',
  );
});
