import { openUpgrade } from '@perennial/domain/delivery/upgrade/run/open';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';

const { record } = openUpgrade(
  {
    tenant: 'demo-vendor',
    no: 'U-1001',
    plan: aPlan(),
    planHash: 'a'.repeat(64),
    author: { id: 'ann', name: 'Ann' },
  },
  0,
);

const rollback = {
  cause: 'person',
  reason: '标签无法打印',
  calledAt: 1,
  endedAt: 2,
  begun: [],
  verdict: 'passed',
  loss: { since: 0, countedAt: 1, tables: [{ name: 'lot', before: 5, now: 8, written: 3 }], unknown: [] },
};

const sites = [
  aSite({ site: 'acme-plant', state: 'rolled-back', outcome: 'rolled-back', downtimeMs: 900_000, rollback }),
  aSite({ site: 'depot', state: 'done', outcome: 'done', downtimeMs: 300_000 }),
];

/** One of Acme's sites is upgraded, and the rollback of another has discarded rows. */
export const upgradeRecords = {
  upgrades: {
    get: async ({ tenant, customer = 'acme' }, no) =>
      tenant === record.tenant && customer === 'acme' && no === record.no
        ? { ...record, sites: { ...record.sites, total: 2 } }
        : undefined,
    warnings: async () => [],
  },
  siteRetentions: { get: async () => undefined },
  siteUpgrades: {
    get: async () => ({}),
    list: async () => ({ items: sites }),
    events: async () => [],
    coverage: { get: async () => undefined },
  },
};
