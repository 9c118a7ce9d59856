/** Other builds of Perennial, each in a temporary folder with its own workspaces. */
import { execFile } from 'node:child_process';
import { appendFile, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { ensureProgram } from '@perennial/devstack/programs';
import { onTestFinished } from 'vitest';

const root = rootOf();
const shell = (script: string, folder: string) =>
  promisify(execFile)('sh', ['-ec', script, 'sh', folder], { cwd: root });

const newFolder = async (): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'perennial-build-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }), 120_000);
  return folder;
};

/** Needs the git history, and downloads the packages of that commit's lockfile. */
export const buildOf = async (commit: string): Promise<string> => {
  const folder = await newFolder();
  await shell(
    `git archive ${commit} | tar -x -C "$1"; cd "$1"; npm ci --ignore-scripts --no-audit --prefer-offline`,
    folder,
  );
  await Promise.all([ensureProgram('store', root), ensureProgram('temporal', root)]);
  await mkdir(join(folder, '.devstack'));
  await symlink(join(root, '.devstack', 'bin'), join(folder, '.devstack', 'bin'));
  return folder;
};

const replaceIn = async (file: string, pattern: RegExp, replacement: string): Promise<void> => {
  const text = await readFile(file, 'utf8');
  if (!pattern.test(text)) throw new Error(`${file} does not contain ${pattern}`);
  await writeFile(file, text.replace(pattern, replacement));
};

/** This build with a higher, compatible store format. */
export const compatibleBuild = async (): Promise<string> => {
  const folder = await newFolder();
  // The links to the workspaces are relative, so in the copy they lead to the copy.
  await shell(
    `tar -c --exclude=node_modules package.json tsconfig.json packages services workflows deploy examples | tar -x -C "$1"
    for modules in node_modules packages/*/node_modules services/*/node_modules workflows/*/node_modules; do
      [ -d $modules ] || continue
      mkdir "$1/$modules"
      for one in $modules/*; do
        if [ $one = node_modules/@perennial ]; then cp -a $one "$1/$one"; else ln -s "$PWD/$one" "$1/$one"; fi
      done
    done`,
    folder,
  );
  await replaceIn(join(folder, 'packages/store/src/set-up/format.ts'), /(const storeFormat = \d+)/, '$1 + 1');
  return folder;
};

/** The same with a patch in the ticket workflow, after which there is no rollback. */
export const nextBuild = async (): Promise<string> => {
  const folder = await compatibleBuild();
  const workflows = join(folder, 'workflows/definitions/src/workflows.ts');
  await replaceIn(workflows, /export \{ ticket \}/, 'import { ticket as before }');
  await appendFile(
    workflows,
    `import { patched, sleep } from '@temporalio/workflow';
    export const ticket: typeof before = (...args) => {
      if (patched('next-build')) void sleep(1);
      return before(...args);
    };`,
  );
  return folder;
};
