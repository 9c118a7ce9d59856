import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { demoRegisters } from './registers.ts';
import { whyNoDemo } from './wanted.ts';

test('the demo is added by default only to a local store without a real vendor', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'wanted-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const uri = freshDatabase();
  const store = openStore({ uri });
  onTestFinished(() => store.close());
  await store.ensureIndexes();
  const { customers } = demoRegisters('http://localhost:4100');
  const addVendor = (tenant: string) =>
    store.registers.put({ tenant, actor: systemActor, requestId: 'test' }, 'customers', customers, 'test');

  expect(await whyNoDemo(uri, dir, false)).toBeUndefined();
  expect(await whyNoDemo(uri, dir, true)).toContain('MONGODB_URI');
  await addVendor('demo-vendor');
  expect(await whyNoDemo(uri, dir, false)).toBeUndefined();
  await addVendor('real');
  expect(await whyNoDemo(uri, dir, false)).toBe('the store holds the vendor real');
  writeFileSync(join(dir, 'demo.json'), '{}');
  expect(await whyNoDemo(uri, dir, false)).toBeUndefined();
  expect(await whyNoDemo(uri, dir, true)).toContain('MONGODB_URI');
});
