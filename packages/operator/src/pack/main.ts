/** Builds `dist`, the content of the installable package. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { built } from '@perennial/console/build';
import { rootOf } from '@perennial/devstack/here';
import type { Lock } from '@perennial/devstack/lockfile/complete';
import { licencesOf, packageFolders } from './licences.ts';
import { buildPrograms } from './programs.ts';
import { sbomOf } from './sbom.ts';
import { shrinkwrapOf } from './shrinkwrap.ts';
import { bundleSiteAgent, siteAgentFile } from './site-agent.ts';

const root = rootOf();
const dist = join(root, 'dist');
rmSync(dist, { recursive: true, force: true });
const modules = await buildPrograms(root, dist);
writeFileSync(join(dist, 'licences.md'), licencesOf(modules));
writeFileSync(join(dist, siteAgentFile), await bundleSiteAgent(root), { mode: 0o755 });

const lock: Lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
const folders = packageFolders(modules).map((folder) => relative(root, folder));
const sbom = sbomOf(lock, folders, readFileSync(join(built, 'licences.md'), 'utf8'));
writeFileSync(join(dist, 'sbom.cdx.json'), JSON.stringify(sbom, null, 2));
// In the root, it would override the checkout's package-lock.json. deploy/image/install.sh installs from it.
writeFileSync(join(dist, 'npm-shrinkwrap.json'), JSON.stringify(shrinkwrapOf(lock), null, 2));
