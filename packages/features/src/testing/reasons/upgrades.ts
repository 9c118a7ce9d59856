/** Routes of upgrades: how each is told why, or why it need not be. */

import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { siteCommands } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { fleetPlan } from '@perennial/testkit/flow/fleet';
import { freshName } from '@perennial/testkit/stack/fresh';
import { postedUpgradeCommands } from '../../delivery/upgrade/api/command.ts';
import { begun, openUpgrade } from '../open-upgrade.ts';
import type { Row } from './row.ts';
import type { ReasonsWorld } from './world.ts';

const work = { none: 'a step of the work' };
const found = { none: 'a reason always, tried where something was found' };

const anUpgrade = async (
  { world, lead, upgrades }: ReasonsWorld,
  isBegun: boolean,
): Promise<UpgradeRecord> => {
  const record = await openUpgrade(world.store, lead, { now: world.clock.now, name: freshName('plan') });
  if (isBegun) await upgrades.become(record, begun(world.clock.now));
  return record;
};

const undoes: readonly string[] = ['pause', 'abort', 'rollback'];
const runCommands: [string, Row][] = postedUpgradeCommands.map((name) => [
  `POST /v1/upgrades/:no/${name}`,
  undoes.includes(name)
    ? {
        change: async (reasons) => {
          const { no } = await anUpgrade(reasons, true);
          const by = { secret: reasons.secretOf('lei') };
          return { path: `/v1/upgrades/${no}/${name}`, by, fields: {}, stream: `upgrade/${no}` };
        },
      }
    : name === 'accept'
      ? found
      : work,
]);

const touched: Partial<SiteUpgrade> = { state: 'running', stage: 'apply', begun: ['install'], downSince: 1 };

const held: Partial<SiteUpgrade> = {
  ...touched,
  heldRollback: { cause: 'gate', reason: 'slow', calledAt: 1, now: false },
};

const needs: Record<string, Partial<SiteUpgrade>> = {
  keep: held,
  'release-writers': {
    ...touched,
    state: 'failed',
    outcome: 'failed',
    writerHolds: [{ from: 1, writers: [] }],
  },
};

const siteRows: [string, Row][] = siteCommands.map((name) => [
  `POST /v1/upgrades/:no/sites/:site/${name}`,
  name === 'retry' || name === 'postpone' || name === 'accept'
    ? name === 'accept'
      ? found
      : work
    : {
        change: async (reasons) => {
          const { world, lead, upgrades, iso, secretOf } = reasons;
          const { no } = await anUpgrade(reasons, true);
          const site = await world.store.siteUpgrades.get(lead, no, 'fleet-one');
          if (site && name !== 'skip') await upgrades.becomeSite(site, needs[name] ?? touched);
          const fields = name === 'extend-window' ? { until: iso(3_600_000) } : {};
          const path = `/v1/upgrades/${no}/sites/fleet-one/${name}`;
          return { path, by: { secret: secretOf('lei') }, fields, stream: `site-upgrade/${no}/fleet-one` };
        },
      },
]);

export const upgradeReasons: [string, Row][] = [
  ...runCommands,
  ...siteRows,
  ['POST /v1/upgrades/:no/sites/:site/tasks/:number/submit', work],
  [
    'POST /v1/upgrades/:no/replan',
    {
      change: async (reasons) => {
        const { no } = await anUpgrade(reasons, false);
        const fields = { plan: fleetPlan({ name: freshName('edited').toLowerCase() }) };
        const by = { secret: reasons.secretOf('lei') };
        return { path: `/v1/upgrades/${no}/replan`, by, fields, stream: `upgrade/${no}` };
      },
    },
  ],
  ['POST /v1/upgrades', { none: 'it only ever makes something' }],
  ['POST /v1/upgrades/check', { none: 'it changes nothing' }],
];
