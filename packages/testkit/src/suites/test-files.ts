import { globSync } from 'node:fs';

/** Every file that is named like a test, whether or not Vitest would find it. Paths are relative to `root`. */
export const findTestFiles = (root: string): string[] =>
  globSync('**/*.{test,spec}.{ts,tsx,mts,cts,js,jsx,mjs,cjs}', {
    cwd: root,
    exclude: (path) => /(^|\/)(node_modules|dist|coverage)$/.test(path),
  }).sort();
