import { randomBytes } from 'node:crypto';
import { openStore } from '@perennial/features/open-store';
import { bareDatabase, freshDatabase } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { numberGuard } from '../number/guard.ts';
import { type Anchors, memoryAnchors } from './anchors.ts';
import { sharedAnchors } from './shared-anchors.ts';

const storeUri = 'mongodb://127.0.0.1:27017/store';
const host = (uri: string, previous?: Anchors) => {
  const anchors = sharedAnchors(uri, storeUri, previous);
  onTestFinished(anchors.close);
  return anchors;
};

test("one host reads another's checkpoint, and a former folder fills the gaps", async () => {
  const [uri, folder] = [bareDatabase(), memoryAnchors()];
  await folder.keep('north', 'old\n');
  await folder.keep('south', 'only here\n');
  await host(uri).keep('north', 'one\n');
  await host(uri).keep('north', 'two\n');
  const other = host(uri, folder);
  expect(await other.tenants()).toEqual(['north', 'south']);
  expect(await Promise.all(['north', 'south', 'west'].map(other.newest))).toEqual([
    'two\n',
    'only here\n',
    undefined,
  ]);
});

test('the highest number wins, whichever host writes last', async () => {
  const uri = bareDatabase();
  const series = { tenant: 'north', kind: 'ticket', stem: 'T-' };
  const [a, b, late] = [host(uri), host(uri), host(uri)];
  numberGuard(a).record(series, 1_009);
  numberGuard(b).record(series, 1_004);
  for (const one of [a, b, late]) await one.sync();
  expect([a, b, late].map((one) => numberGuard(one).floor(series))).toEqual([1_009, 1_009, 1_009]);
  numberGuard(b).record(series, 1_010);
  for (const one of [b, a]) await one.sync();
  expect(numberGuard(a).floor(series)).toBe(1_010);
});

test('a new host recovers a data key that the store has lost', async () => {
  const [uri, masterKey] = [bareDatabase(), randomBytes(32)];
  const keyOnEmptyStore = async () => {
    const anchors = host(uri);
    await anchors.sync();
    const store = openStore({ uri: freshDatabase(), masterKey, numbers: { mirror: anchors.mirror } });
    onTestFinished(store.close);
    await store.ensureIndexes();
    const key = await store.dataKeys.active('north');
    await anchors.sync();
    return key;
  };
  expect(await keyOnEmptyStore()).toEqual(await keyOnEmptyStore());
});

test("the store's own database is refused", () => {
  expect(() => sharedAnchors('mongodb://u:p@127.0.0.1/store?w=1', storeUri)).toThrow('same database');
});
