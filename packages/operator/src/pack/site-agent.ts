/** Bundles the site agent into one file that needs only Node, for customers' servers without npm. */

import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { build, type Plugin } from 'rolldown';
import { licencesOf } from './licences.ts';
import { optionalPackages } from './optional-packages.ts';

export const siteAgentFile = 'perennial-site-agent.mjs';

const textAsset = /readFileSync\(new URL\('([^']+)', import\.meta\.url\), 'utf8'\)/g;

const inlineAssets: Plugin = {
  name: 'inline-assets',
  transform: {
    filter: { id: { exclude: /node_modules|^\0/ }, code: /import\.meta\./ },
    handler(code, id) {
      const inlined = code.replace(textAsset, (_, name: string) =>
        JSON.stringify(readFileSync(join(dirname(id), name), 'utf8')),
      );
      if (inlined.includes('import.meta.')) this.error(`${id} refers to a file that cannot be inlined`);
      return inlined;
    },
  },
};

/** Returns the file's text. @throws Error when the agent would need another file or a package. */
export const bundleSiteAgent = async (root: string): Promise<string> => {
  const { output } = await build({
    cwd: root,
    platform: 'node',
    input: 'deploy/site-agent/src/main.ts',
    plugins: [inlineAssets],
    // Leaves out the native add-ons that ws can do without.
    transform: {
      define: { 'process.env.WS_NO_BUFFER_UTIL': 'true', 'process.env.WS_NO_UTF_8_VALIDATE': 'true' },
    },
    write: false,
    output: { format: 'esm', codeSplitting: false, keepNames: true, comments: false },
  });
  const [{ code, fileName, moduleIds, imports, dynamicImports }] = output;
  const outside = [...imports, ...dynamicImports].filter(
    (id) => id !== fileName && !isBuiltin(id) && !optionalPackages.has(id),
  );
  if (outside.length > 0)
    throw new Error(`failed to bundle the site agent: it imports ${outside.join(', ')}`);
  return `${code}\n${licencesOf(moduleIds).replace(/^/gm, '// ')}\n`;
};
