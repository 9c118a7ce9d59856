import { expect, test } from 'vitest';
import { systemWarnings } from './system.ts';

test('names an old Node and another operating system', () => {
  expect(systemWarnings('linux', '26.1.0')).toEqual([]);
  expect(systemWarnings('darwin', '22.9.0').join()).toMatch(/this is Node 22.9.0.*this is darwin/);
  expect(systemWarnings('win32', '22.9.0')).toEqual([expect.stringContaining('probes only')]);
});
