import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { masterKeyOf } from './master-key.ts';
import { setDataAside } from './set-aside.ts';

test('each fresh start keeps the data that it replaces, with its key', () => {
  const dir = mkdtempSync(join(tmpdir(), 'fresh-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const key = masterKeyOf(dir);
  expect(setDataAside(dir)).toBeUndefined();
  const kept = ['first', 'second'].map((text) => {
    writeFileSync(join(dir, 'temporal.db'), text);
    return setDataAside(dir);
  });
  expect(kept.map((one) => readFileSync(join(one, 'temporal.db'), 'utf8'))).toEqual(['first', 'second']);
  expect([masterKeyOf(kept[0]), masterKeyOf(dir), existsSync(join(dir, 'temporal.db'))]).toEqual([
    key,
    key,
    false,
  ]);
});
