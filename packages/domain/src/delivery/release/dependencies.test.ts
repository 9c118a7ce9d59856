import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dependencyCycle } from './dependencies.ts';

const release = (id: string, ...needs: string[]) => {
  const [product = '', version = ''] = id.split('@');
  const dependsOn = needs.map((need) => {
    const [of = '', range = ''] = need.split('@');
    return { product: of, range };
  });
  return { product, version, dependsOn };
};

test('two releases that wait for each other are a round, named from the one that is added', () => {
  const portal = release('portal@3.0.0', 'erp@>=2.0.0');
  expect(dependencyCycle(release('erp@2.0.0', 'portal@>=3.0.0'), [portal])).toEqual([
    'erp@2.0.0',
    'portal@3.0.0',
    'erp@2.0.0',
  ]);
});

test('an older version that needs nothing opens the way', () => {
  const portals = [release('portal@3.1.0', 'erp@>=2.0.0'), release('portal@3.0.0')];
  expect(dependencyCycle(release('erp@2.0.0', 'portal@>=3.0.0'), portals)).toBeUndefined();
  expect(dependencyCycle(release('erp@2.0.0', 'portal@>=3.1.0'), portals)).toContain('portal@3.1.0');
});

test('what nobody has entered may well exist', () => {
  expect(dependencyCycle(release('erp@2.0.0', 'portal@*'), [])).toBeUndefined();
});

test('a draft that is written again is judged by what it says now', () => {
  const before = release('erp@2.0.0', 'portal@*');
  const portal = release('portal@3.0.0', 'erp@*');
  expect(dependencyCycle(release('erp@2.0.0'), [before, portal])).toBeUndefined();
});

test('a release that leads into a round it is no part of is refused with that round', () => {
  const others = [release('b@1.0.0', 'c@*'), release('c@1.0.0', 'b@*')];
  expect(dependencyCycle(release('a@1.0.0', 'b@*'), others)).toEqual(['b@1.0.0', 'c@1.0.0', 'b@1.0.0']);
});

test('there is no round exactly when some order installs every need before', async () => {
  const names = ['a', 'b', 'c', 'd', 'e'];
  const graph = fc.tuple(...names.map(() => fc.subarray(names, { maxLength: 2 })));
  await fc.assert(
    fc.property(graph, (needs) => {
      const all = names.map((name, i) =>
        release(`${name}@1.0.0`, ...(needs[i] ?? []).filter((n) => n !== name).map((n) => `${n}@*`)),
      );
      const installed = new Set<string>();
      for (const _ of names)
        for (const one of all)
          if (one.dependsOn.every(({ product }) => installed.has(product))) installed.add(one.product);
      for (const one of all) expect(dependencyCycle(one, all) === undefined).toBe(installed.has(one.product));
    }),
  );
});
