import { expect, test } from 'vitest';
import { checkFile } from './imports.ts';

const features = { name: 'features', dir: 'packages/features', dependencies: [], devDependencies: [] };
const rulesBrokenBy = (file, source) =>
  checkFile(features, `packages/features/src/visit/${file}`, source).map(({ rule }) => rule);

test.each([
  ['const handle = (c) => c.json({ items });', /respond\(\)/],
  ['const handle = () => Response.json({ items });', /respond\(\)/],
])('rejects %s', (source, rule) => {
  expect(rulesBrokenBy('api.ts', source)).toEqual([expect.stringMatching(rule)]);
  expect(rulesBrokenBy('api.test.ts', source)).toEqual([]);
  expect(rulesBrokenBy('api.ts', `// ${source}`)).toEqual([]);
});
