/** Ways through an upgrade, recorded once and replayed ever after. */
import type { UpgradeEventKind } from '@perennial/domain/delivery/upgrade/run/rules';
import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aReport } from '@perennial/domain/delivery/upgrade/testing/a-report';
import type { UpgradeWorld } from '../../../testing/upgrade/world.ts';

type Opened = Awaited<ReturnType<UpgradeWorld['open']>>;

export type UpgradePath = {
  name: string;
  shows: UpgradeEventKind[];
  /** Workflows under the run whose histories are kept, by what stands before their last part: `wave/1`. */
  parts: Record<string, string>;
  play: (world: UpgradeWorld) => Promise<Opened>;
};

const waves = [
  { name: 'canary', take: { count: 1 } },
  { name: 'rest', take: { rest: true }, parallel: 1 },
] as const;

export const upgradePaths: UpgradePath[] = [
  {
    name: 'closed',
    shows: ['started', 'rehearsed', 'approval-decided', 'notice-given', 'wave-begun', 'wave-done', 'closed'],
    parts: { wave: 'wave/2', site: 'site-upgrade/b', rehearsal: 'site-upgrade/staging' },
    play: async (world) => {
      const u = await world.open(['a', 'b', 'c'], aPlan({ waves: [...waves], soakMs: 50 }));
      await u.say('start', {});
      await u.sign();
      await u.handle.result();
      return u;
    },
  },
  {
    name: 'stopped-and-taken-up',
    shows: ['wave-begun', 'wave-stopped', 'blocked', 'wave-done', 'closed'],
    parts: { wave: 'wave/1', site: 'site-upgrade/a' },
    play: async (world) => {
      const u = await world.open(['a', 'b'], aPlan({ waves: [{ ...waves[1] }] }));
      world.script.on(({ no, site, what }) =>
        no === u.no && site === 'a' && what === 'run schema'
          ? { results: [{ id: 'schema', verdict: 'failed', evidence: 'a column is missing', tookMs: 1 }] }
          : undefined,
      );
      await u.say('start', {});
      await u.sign();
      await u.until('its site to be back', () => u.run()?.waves[0]?.sites['rolled-back'] === 1);
      await u.say('accept', { finding: 'wave.1', reason: 'only this site is affected' });
      await u.handle.result();
      return u;
    },
  },
  {
    name: 'replanned-and-rolled-back',
    shows: [
      'plan-edited',
      'paused',
      'resumed',
      'wave-begun',
      'rollback-called',
      'wave-rolled-back',
      'rolled-back',
    ],
    parts: { wave: 'wave/1', site: 'site-upgrade/a' },
    play: async (world) => {
      const u = await world.open(['a'], aPlan({ soakMs: 600_000 }));
      const { terms } = u.run() ?? (await u.handle.query<{ terms: never }>('record'));
      await u.say('replan', { planHash: 'b'.repeat(64), planVersion: 2, terms, reason: 'one step more' });
      await u.say('start', {});
      await u.say('pause', { reason: 'month end' });
      await u.say('resume', {});
      await u.sign();
      await u.until('its site to soak', () => u.site('a')?.stage === 'soak');
      await u.say('rollback', { reason: 'prices are wrong', now: true });
      await u.handle.result();
      return u;
    },
  },
  {
    name: 'installed-by-hand',
    shows: ['wave-begun', 'wave-stopped'],
    parts: { site: 'site-upgrade/a' },
    play: async (world) => {
      const { recipe, invariants } = aManualPlan();
      const apply = recipe.apply.map((step) => ({ ...step, timeoutMs: 1_000 }));
      const u = await world.open(
        ['a'],
        aPlan({ version: 2, recipe: { ...aPlan().recipe, apply }, invariants }),
      );
      const report = async (site: string, ...actions: string[]): Promise<void> => {
        for (const action of actions) {
          await u.until(action, () => u.site(site)?.task?.action === action);
          await u.sayTo(site, 'report', aReport(u.site(site)?.task?.number ?? 0));
        }
      };
      await u.say('start', {});
      await report('staging', 'before stock', 'run install', 'after stock', 'after stock');
      await u.sign();
      await report('a', 'before stock');
      await u.until('a reminder', () => u.site('a')?.task?.reminded === 1);
      await u.sayTo('a', 'rollback', { reason: 'the installer hangs' });
      await report('a', 'run install', 'after stock');
      await u.until('its site to be back', () => u.run()?.waves[0]?.sites['rolled-back'] === 1);
      await u.say('accept', { finding: 'wave.1', reason: 'only this site is affected' });
      await u.handle.result();
      return u;
    },
  },
  {
    name: 'waited-for-its-window',
    shows: ['wave-begun', 'wave-done', 'closed'],
    parts: { wave: 'wave/1', site: 'site-upgrade/a' },
    play: async (world) => {
      const u = await world.open(['a']);
      world.script.keepClosed(u.no, 1_000);
      await u.say('start', {});
      await u.sign();
      await u.handle.result();
      return u;
    },
  },
];
