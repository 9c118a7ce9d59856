/** `npm run bundle [-- --images] [--out DIR]`: one archive that installs Perennial on a network without internet access. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  cpSync,
  createReadStream,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { composeImages } from './compose-images.ts';
import { siteAgentFile } from './site-agent.ts';

const root = rootOf();
const { version }: { version: string } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const name = `perennial-${version}-linux-x64`;
const tarball = `perennial-${version}.tgz`;

const shipped = ['LICENSE', 'CHANGELOG.md', 'docs', 'deploy/{image,compose,helm,systemd,monitoring}'];
/** What configuring Compose in the checkout leaves there. */
const secrets = /^deploy\/compose\/(\.env.*|settings\.env|tls\/.+)$/;

const run = (cwd: string, file: string, ...args: string[]): void => {
  execFileSync(file, args, { cwd, stdio: ['ignore', 2, 2] });
};

/** In the format of `sha256sum`. */
const checksumLine = async (folder: string, path: string): Promise<string> => {
  const hash = createHash('sha256');
  for await (const bytes of createReadStream(join(folder, path))) hash.update(bytes);
  return `${hash.digest('hex')}  ${path}\n`;
};

const addRuntime = (bundle: string): void => {
  const runtime = join(bundle, 'runtime');
  run(root, 'npm', 'pack', '--loglevel=error', '--pack-destination', bundle);
  run(root, 'sh', 'deploy/image/install.sh', join(bundle, tarball), runtime);
  cpSync(process.execPath, join(runtime, 'bin/node'));
  cpSync(join(runtime, 'lib/node_modules/perennial/dist', siteAgentFile), join(bundle, siteAgentFile));
};

const addImages = (bundle: string): void => {
  const own = `perennial:${version}`;
  const compose = readFileSync(join(bundle, 'deploy/compose/compose.yaml'), 'utf8');
  const others = composeImages(compose);
  run(bundle, 'docker', 'build', '--platform=linux/amd64', '-f', 'deploy/image/Dockerfile', '-t', own, '.');
  for (const image of others) run(bundle, 'docker', 'pull', '--platform=linux/amd64', image);
  run(bundle, 'docker', 'save', '--output', 'images.tar', own, ...others);
};

const main = async (): Promise<void> => {
  const options = { images: { type: 'boolean' }, out: { type: 'string', default: '.' } } as const;
  const { values } = parseArgs({ options });
  if (`${process.platform}-${process.arch}` !== 'linux-x64')
    throw new Error("it contains this machine's Node and native modules, so build it on Linux x64");
  if (values.images)
    try {
      run(root, 'docker', 'version', '--format', '{{.Server.Version}}');
    } catch (cause) {
      throw new Error('--images needs a running Docker engine', { cause });
    }

  const out = resolve(values.out);
  mkdirSync(out, { recursive: true });
  const draft = mkdtempSync(join(out, `${name}.partial-`));
  try {
    const bundle = join(draft, name);
    const filter = (path: string): boolean => !secrets.test(relative(root, path));
    for (const path of globSync(shipped, { cwd: root }))
      cpSync(join(root, path), join(bundle, path), { recursive: true, filter });
    addRuntime(bundle);
    if (values.images) addImages(bundle);

    const sums: string[] = [];
    for (const file of readdirSync(bundle, { recursive: true, withFileTypes: true }))
      if (file.isFile())
        sums.push(await checksumLine(bundle, relative(bundle, join(file.parentPath, file.name))));
    writeFileSync(join(bundle, 'SHA256SUMS'), sums.join(''));

    const archive = join(out, `${name}.tar.gz`);
    run(draft, 'tar', '--owner=0', '--group=0', '--mode=a+rX,go-w', '-czf', 'archive', name);
    renameSync(join(draft, 'archive'), archive);
    writeFileSync(`${archive}.sha256`, await checksumLine(dirname(archive), basename(archive)));
    process.stdout.write(`${archive}\n`);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
};

await main().catch((error: unknown) => {
  process.stderr.write(
    `failed to build the offline bundle: ${error instanceof Error ? error.message : error}\n`,
  );
  process.exitCode = 1;
});
