/** A site whose ERP is a folder with its version in it: enough for an upgrade to be rehearsed there, and taken back. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { siteRow } from '@perennial/domain/register/schema';
import { aRelease } from '@perennial/domain/release/testing/a-release';
import type { Scope } from '@perennial/domain/scope/rules';
import { aPlan } from '@perennial/domain/upgrade/testing/a-plan';
import type { Store } from '@perennial/store/ports';

const before = '1.0.0';
const after = '1.1.0';

export type ScriptedSite = {
  folder: string;
  version: () => Promise<string>;
  remove: () => Promise<void>;
};

export const makeSite = async (): Promise<ScriptedSite> => {
  const folder = await mkdtemp(join(tmpdir(), 'perennial-site-'));
  await writeFile(join(folder, 'version'), before);
  return {
    folder,
    version: async () => (await readFile(join(folder, 'version'), 'utf8')).trim(),
    remove: () => rm(folder, { recursive: true, force: true }),
  };
};

const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

const step = (id: string, run = 'true', undo = 'true') => ({ id, run, undo, timeoutMs: 30_000 });

export const sitePlan = aPlan({
  name: 'labels-1.1',
  release: { product: 'labels', version: after },
  select: { sites: ['label-line'] },
  rehearsal: { site: 'label-staging' },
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

/** The line that prints labels, and its double where upgrades are rehearsed. */
export const enterSites = async (store: Store, scope: Scope, { folder }: ScriptedSite): Promise<void> => {
  const site = {
    customer: 'acme',
    timeZone: 'Asia/Shanghai',
    modules: ['inventory'],
    installed: [{ product: 'labels', version: before }],
    maintenance: { weekly: [{ days, from: '00:00', to: '24:00' }] },
    target: {
      kind: 'script',
      folder,
      facts: 'echo version=$(cat version); echo free=99999999999; echo backup=$(date -u +%Y-%m-%dT%H:%M:%SZ)',
    },
  };
  const rows = [
    { id: 'label-line', name: 'Label line', ...site },
    { id: 'label-staging', name: 'Label line, staging', staging: true, ...site },
  ];
  // At the end of a month nothing would begin.
  await store.registers.remove(scope, 'freezes', 'acme-month-end', 'for the journey');
  await store.registers.remove(scope, 'freezes', 'acme-long-holidays', 'for the journey');
  const parsed = rows.map((row) => siteRow.parse(row));
  await store.registers.put(scope, 'sites', parsed, 'for the journey');
  await store.releases.put(scope, aRelease({ product: 'labels', version: after, from: '^1.0.0' }), undefined);
};
