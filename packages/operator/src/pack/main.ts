/** Builds `dist`, the content of the installable package. */
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { built, ensureBuilt } from '@perennial/console/build';
import { rootOf } from '@perennial/devstack/here';
import { bundleWorkflows, prebuiltBundle } from '@perennial/worker/bundle';
import { bundle } from './bundle.ts';
import { licencesOf } from './licences.ts';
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
