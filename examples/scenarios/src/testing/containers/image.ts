/** The demo ERP as an image, made of this machine's Node and the ERP's own files: no registry is asked. */
import { chmod, cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { importImage } from '@perennial/connectors/testing/docker';
import { rolldown } from 'rolldown';
import { upTo } from '../../erp/release.ts';

const source = (name: string): string => fileURLToPath(new URL(`../../${name}`, import.meta.url));

/** Everything `erp` needs, without the packages it comes from. */
const bundle = async (dir: string): Promise<void> => {
  const build = await rolldown({ input: { erp: source('erp/main.ts') }, platform: 'node' });
  await build.write({ dir, format: 'esm', entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' });
  await build.close();
};

/** `demo-erp:VERSION`. A container of it puts its release into the site's folder before it does anything else. */
export const buildImage = async (version: string): Promise<void> => {
  const files = await mkdtemp(join(tmpdir(), 'perennial-image-'));
  const program = async (name: string, does: string): Promise<void> => {
    await writeFile(join(files, 'usr/bin', name), `#!/bin/sh\n${does}\n`);
    await chmod(join(files, 'usr/bin', name), 0o755);
  };
  try {
    await mkdir(join(files, 'usr/bin'), { recursive: true });
    await bundle(join(files, 'erp/app'));
    for (const one of upTo(version))
      await cp(source(`releases/${one}`), join(files, 'erp/releases', one), { recursive: true });
    await program('erp', `exec '${process.execPath}' /erp/app/erp.mjs "$@"`);
    await program('erp-start', `erp install ${version} && exec erp "$@"`);
    await importImage({
      tag: `demo-erp:${version}`,
      programs: ['/bin/sh', process.execPath],
      files,
      changes: ['WORKDIR /site', 'ENTRYPOINT ["erp-start"]', 'CMD ["serve"]'],
    });
  } finally {
    await rm(files, { recursive: true, force: true });
  }
};
