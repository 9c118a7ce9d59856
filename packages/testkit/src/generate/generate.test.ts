import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { generatedFiles } from './main.ts';

test('the registries and tables are up to date (npm run generate)', async () => {
  const files = await generatedFiles();
  expect(files.length).toBeGreaterThan(10);
  expect(
    files.filter(([path, content]) => readFileSync(path, 'utf8') !== content).map(([path]) => path),
  ).toEqual([]);
});

const generateFrom = async (sources) => {
  const root = mkdtempSync(join(tmpdir(), 'features-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, source] of Object.entries(sources)) {
    const path = join(root, 'packages/features/src/quality', name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, source);
  }
  return (await generatedFiles(root)).map(([, content]) => content).join('');
};

const meta = "export const meta = { permissions: { 'gauge.read': ['qa'] } };";

test('a new folder is enough to be listed', async () => {
  const all = await generateFrom({ 'gauge-check/meta.ts': meta, 'gauge-check/api.ts': '' });
  expect(all).toContain("import { routes as gaugeCheckRoutes } from '../quality/gauge-check/api.ts';");
  expect(all).toContain('"gauge.read": ["qa"]');
});

test('a name that two modules declare, and a missing export, are refused', async () => {
  await expect(generateFrom({ 'a/meta.ts': meta, 'b/meta.ts': meta })).rejects.toThrow(
    'quality/a and quality/b both declare gauge.read',
  );
  await expect(generateFrom({ 'a/meta.ts': 'export const other = {};' })).rejects.toThrow(
    'a/meta.ts has no export named meta',
  );
});
