/** Builds `dist`, the content of the installable package. */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { built, ensureBuilt } from '@perennial/console/build';
import { rootOf } from '@perennial/devstack/here';
import type { Lock } from '@perennial/devstack/lockfile/complete';
import { bundleWorkflows, prebuiltBundle } from '@perennial/worker/bundle';
import { bundle } from './bundle.ts';
import { licencesOf, packageFolders } from './licences.ts';
import { sbomOf } from './sbom.ts';
import { shrinkwrapOf } from './shrinkwrap.ts';
import { bundleSiteAgent, siteAgentFile } from './site-agent.ts';

const root = rootOf();
const dist = join(root, 'dist');
rmSync(dist, { recursive: true, force: true });
const [{ modules }, { code }] = await Promise.all([bundle(root, dist), bundleWorkflows(), ensureBuilt()]);
cpSync(built, join(dist, relative(root, built)), { recursive: true });
writeFileSync(join(dist, prebuiltBundle), code);
// Webpack names each module by its path.
const inWorkflows = [...code.matchAll(/"[./]*(node_modules\/[^"]+)"/g)].map(([, path = '']) =>
  join(root, path),
);
writeFileSync(join(dist, 'licences.md'), licencesOf([...modules, ...inWorkflows]));
writeFileSync(join(dist, siteAgentFile), await bundleSiteAgent(root), { mode: 0o755 });

const lock: Lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
const folders = packageFolders([...modules, ...inWorkflows]).map((folder) => relative(root, folder));
const sbom = sbomOf(lock, folders, readFileSync(join(built, 'licences.md'), 'utf8'));
writeFileSync(join(dist, 'sbom.cdx.json'), JSON.stringify(sbom, null, 2));
// In the root, it would override the checkout's package-lock.json. deploy/image/install.sh installs from it.
writeFileSync(join(dist, 'npm-shrinkwrap.json'), JSON.stringify(shrinkwrapOf(lock), null, 2));
