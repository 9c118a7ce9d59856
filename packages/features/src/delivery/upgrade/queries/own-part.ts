/** What a customer reads of an upgrade that has other customers too. */

import { noSites, type UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

export type ShownUpgrade = UpgradeRecord & { isPart?: true };

/** Names each field that it shows: waves, approvals, blockers and reasons concern the others. */
const partOf = (run: UpgradeRecord, customer: string, sites: UpgradeRecord['sites']): ShownUpgrade => {
  const { tenant, no, title, release, risk, planHash, planVersion, author, state, phase, outcome } = run;
  const { openedAt, updatedAt, seq, rev, workflow } = run;
  return {
    tenant,
    no,
    title,
    release,
    risk,
    planHash,
    planVersion,
    author,
    state,
    phase,
    outcome,
    openedAt,
    updatedAt,
    seq,
    rev,
    workflow,
    customer,
    sites,
    isPart: true,
    terms: { plannedMs: run.terms.plannedMs, policies: {}, rehearsal: '' },
    phases: [],
    waves: [],
    approvals: [],
    blockers: [],
  };
};

/** Returns the upgrade whole, or the reader's part of it, or undefined if they have no site in it. */
export const readUpgrade = async (
  { upgrades, siteUpgrades }: Pick<Store, 'upgrades' | 'siteUpgrades'>,
  scope: Scope,
  no: string,
): Promise<ShownUpgrade | undefined> => {
  const whole = await upgrades.get(scope, no);
  if (whole || scope.customer === undefined) return whole;
  const own = (await everyItem((page) => siteUpgrades.list(scope, no, page))).filter(({ wave }) => wave > 0);
  const run = own.length > 0 ? await upgrades.get(vendorOf(scope), no) : undefined;
  const sites = { ...noSites, total: own.length };
  for (const { outcome = 'open' } of own) sites[outcome] += 1;
  return run && partOf(run, scope.customer, sites);
};
