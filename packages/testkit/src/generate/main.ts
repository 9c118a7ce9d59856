/** `npm run generate`: writes the files that follow from the features' declarations. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { messageFiles } from './messages.ts';
import { registryFiles } from './registries.ts';
import { tableFiles } from './tables.ts';

const header = '// Generated from the features by `npm run generate`. Do not edit.\n';

/** The content of each file, by absolute path. */
export const generatedFiles = async (
  root: string = resolve(import.meta.dirname, '../../../..'),
): Promise<[string, string][]> =>
  [...registryFiles(root), ...(await tableFiles(root)), ...(await messageFiles(root))].map(
    ([path, source]) => [join(root, path), header + source],
  );

if (process.argv[1] === import.meta.filename)
  for (const [path, content] of await generatedFiles()) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
