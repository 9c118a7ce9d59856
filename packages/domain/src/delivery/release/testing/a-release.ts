import type { Release, SiteInventory } from '../rules.ts';

export const aRelease = (over: Partial<Release> = {}): Release => ({
  product: 'erp',
  version: '1.3.0',
  kind: 'feature',
  state: 'released',
  title: { zh: '批次追溯', en: 'Lot tracing' },
  notes: { zh: '新增批次追溯报表。', en: 'A report that traces lots.' },
  from: '>=1.0.0 <1.3.0',
  platforms: [],
  interfaces: [],
  dependsOn: [],
  artefacts: [],
  migrations: [],
  knownIssues: [],
  training: [],
  regulations: [],
  ...over,
});

export const anInventory = (over: Partial<SiteInventory> = {}): SiteInventory => ({
  site: 'acme-shanghai',
  installed: [{ product: 'erp', version: '1.2.0' }],
  platforms: [],
  interfaces: [],
  customizations: [],
  courses: [],
  ...over,
});
