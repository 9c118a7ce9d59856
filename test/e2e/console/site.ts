/** A site whose ERP is a folder with its version in it: enough for an upgrade to be rehearsed there, and taken back. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { siteRow } from '@perennial/domain/customers/register/schema';
import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import type { World } from './world.ts';

const before = '1.0.0';
const after = '1.1.0';

export type ScriptedSite = { plan: object; version: () => Promise<string> };

const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

const step = (id: string, run = 'true', undo = 'true') => ({ id, run, undo, timeoutMs: 30_000 });

const planOf = (product: string) =>
  aPlan({
    name: `${product}-1.1`,
    release: { product, version: after },
    select: { sites: [`${product}-line`] },
    rehearsal: { site: `${product}-staging` },
    recipe: {
      backup: step('backup'),
      restoreCheck: step('restore-check'),
      snapshot: step('snapshot'),
      drain: step('drain'),
      apply: [step('install', `echo ${after} >version`, `echo ${before} >version`)],
      migrate: [step('schema')],
    },
    checks: [{ id: 'up', probe: { kind: 'command', run: 'echo up' }, expect: { equals: 'up' } }],
    invariants: [{ id: 'stock', probe: { kind: 'command', run: 'echo 7' } }],
  });

/** Registers a production site and its staging copy, with a release to upgrade to. */
export const addSites = async (
  { aside: { store }, scope, folder: parent }: World,
  product: string,
): Promise<ScriptedSite> => {
  const folder = join(parent, product);
  await mkdir(folder);
  await writeFile(join(folder, 'version'), before);
  const site = {
    customer: 'acme',
    timeZone: 'Asia/Shanghai',
    modules: ['inventory'],
    installed: [{ product, version: before }],
    maintenance: { weekly: [{ days, from: '00:00', to: '24:00' }] },
    target: {
      kind: 'script',
      folder,
      facts: 'echo version=$(cat version); echo free=99999999999; echo backup=$(date -u +%Y-%m-%dT%H:%M:%SZ)',
    },
  };
  const rows = [
    { id: `${product}-line`, name: 'Label line', ...site },
    { id: `${product}-staging`, name: 'Label line, staging', staging: true, ...site },
  ];
  // No upgrade would start during a change freeze.
  for (const id of ['acme-month-end', 'acme-long-holidays'])
    if (await store.registers.get(scope, 'freezes', id))
      await store.registers.remove(scope, 'freezes', id, 'for the journey');
  const parsed = rows.map((row) => siteRow.parse(row));
  await store.registers.put(scope, 'sites', parsed, 'for the journey');
  await store.releases.put(scope, aRelease({ product, version: after, from: '^1.0.0' }), undefined);
  return {
    plan: planOf(product),
    version: async () => (await readFile(join(folder, 'version'), 'utf8')).trim(),
  };
};
