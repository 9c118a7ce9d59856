/** Bundles the CLI and every process into a folder with the checkout's layout. Node strips no types under node_modules. */

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { services } from '@perennial/devstack/services';
import { build } from 'rolldown';
import { keepLayout } from './keep-layout.ts';
import { optionalPackages } from './optional-packages.ts';

const client = 'packages/client/src/client.ts';

const programs = [
  client,
  'packages/cli/src/main.ts',
  'deploy/site-agent/src/main.ts',
  ...services.map(({ main }) => main),
];

/** Imported only by the console's build, which never runs in the package. */
const unused = /^(vite|@vitejs\/plugin-react)$/;

const assetPatterns = [
  '{packages,services,workflows}/*/src/**/*.{css,csv,html,py,sh,sql,txt,yaml}',
  'packages/cli/examples/*',
  'packages/client/src/api.d.ts',
  'packages/domain/src/desk/inbound/urgency/weights.json',
  // Intake strips their types when it serves them.
  'services/intake/src/pages/browser/*.ts',
];
const notShipped = /(^|\/)(node_modules|testing|testkit|web)(\/|$)|\.test\.ts$/;

const packageOf = (id: string): string => id.split('/', id.startsWith('@') ? 2 : 1).join('/');

/** @throws Error when one of `referenced` is not among the copied files. */
export const copyAssets = (
  root: string,
  out: string,
  referenced: string[],
  patterns = assetPatterns,
): void => {
  for (const path of globSync(patterns, { cwd: root, exclude: (path) => notShipped.test(path) }))
    if (!notShipped.test(path)) cpSync(join(root, path), join(out, path));
  const missing = referenced.filter((path) => !existsSync(join(out, path)));
  if (missing.length > 0) throw new Error(`the package lacks ${missing.join(', ')}; add it to assetPatterns`);
};

const writeClientTypes = (root: string, out: string): void => {
  const options = '--ignoreConfig --declaration --emitDeclarationOnly --strict --module nodenext'.split(' ');
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  execFileSync(process.execPath, [tsc, ...options, '--outDir', join(out, dirname(client)), client], {
    cwd: root,
  });
};

export type Bundled = {
  /** Absolute paths of all bundled modules. */
  modules: string[];
  /** Packages that the output imports. */
  imported: string[];
  /** Files that modules read, relative to the root. */
  referenced: string[];
};

/**
 * The `dependencies` of the root package.json stay outside the bundle: they have native code or files of their own.
 * @throws Error when a file that a module reads would be missing in the package.
 */
export const bundle = async (root: string, out: string): Promise<Bundled> => {
  const { dependencies }: { dependencies: Record<string, string> } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  );
  const referenced = new Set<string>();
  const { output } = await build({
    cwd: root,
    platform: 'node',
    input: Object.fromEntries(programs.map((path) => [path.replace(/\.ts$/, ''), path])),
    external: (id) => Object.hasOwn(dependencies, packageOf(id)) || unused.test(id),
    plugins: [keepLayout(root, referenced)],
    output: {
      dir: out,
      format: 'esm',
      chunkFileNames: 'chunks/[name]-[hash].js',
      keepNames: true,
      comments: false,
      // Only variables are shortened, so stack traces keep their lines and function names.
      minify: {
        compress: false,
        mangle: { keepNames: { function: true, class: true } },
        codegen: { removeWhitespace: false },
      },
      // V8 keeps each source in memory, with two bytes per character if it contains a single Chinese one.
      charset: 'ascii',
    },
  });
  copyAssets(root, out, [...referenced]);
  writeClientTypes(root, out);
  const chunks = output.filter((file) => file.type === 'chunk');
  const own = new Set(chunks.map(({ fileName }) => fileName));
  const imports = chunks.flatMap((chunk) => [...chunk.imports, ...chunk.dynamicImports]);
  return {
    referenced: [...referenced],
    modules: chunks.flatMap(({ moduleIds }) => moduleIds),
    imported: [
      ...new Set(
        imports
          .filter((id) => !own.has(id) && !isBuiltin(id) && !unused.test(id) && !optionalPackages.has(id))
          .map(packageOf),
      ),
    ].sort(),
  };
};
