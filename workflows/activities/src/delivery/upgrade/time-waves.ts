/** How long the waves of an upgrade should take, by the windows of their sites and by what the rehearsal has shown. */

import type { UpgradeRecordActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { hasInstructions } from '@perennial/domain/delivery/upgrade/manual/scripted';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { plannedDowntimeMs } from '@perennial/domain/delivery/upgrade/site/downtime/rules';
import { type SiteUpgrade, siteLabel } from '@perennial/domain/delivery/upgrade/site/rules';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import {
  type Pace,
  paceOf,
  rolloutEnd,
  type WaveToTime,
  waveEnd,
} from '@perennial/domain/delivery/upgrade/waves/schedule';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import { siteSchedules } from '@perennial/store/delivery/site/schedule';
import { everyItem } from '@perennial/store/every-item';
import type { UpgradeDeps } from './deps.ts';
import { type OpenUpgrade, scopeOf } from './open-upgrade.ts';

const paceFor = (
  plan: UpgradePlan,
  rehearsed: SiteUpgrade | undefined,
  rehearsedMs: number | undefined,
): Pace => {
  const terms = siteTermsOf(plan, rehearsed);
  return paceOf(terms, hasInstructions(plan) ? plannedDowntimeMs(terms) : rehearsedMs);
};

/** Sites that have ended take no more time. */
const schedules = async ({ store }: UpgradeDeps, scope: Scope) => {
  const scheduleOf = await siteSchedules(store, scope);
  return async (sites: readonly SiteUpgrade[]): Promise<WaveToTime['sites']> => {
    const left = sites.filter(({ outcome }) => outcome === undefined);
    const known = await Promise.all(left.map(({ site }) => store.registers.get(scope, 'sites', site)));
    return known.flatMap((site) => (site ? [scheduleOf(site)] : []));
  };
};

/** The estimate plus 25 %, so that the 80 % warning fires at the estimated end. */
export const rolloutMs = async (
  deps: UpgradeDeps,
  { scope, plan, record, sites }: OpenUpgrade,
  from: number,
): Promise<number> => {
  const of = await schedules(deps, scope);
  const waves = await Promise.all(
    record.waves
      .filter(({ startedAt }) => startedAt === undefined)
      .map(async ({ number, parallel, soakMs }) => ({
        parallel,
        soakMs,
        sites: await of(sites.filter(({ wave }) => wave === number)),
      })),
  );
  const rehearsed = sites.find(({ wave }) => wave === 0);
  const pace = paceFor(plan, rehearsed, record.rehearsedMs);
  // With no wave left the estimate is zero, and the phase would be late the moment it begins.
  return Math.max(60_000, Math.ceil(1.25 * (rolloutEnd(waves, from, pace) - from)));
};

export const openWave =
  (deps: UpgradeDeps): UpgradeRecordActivities['openWave'] =>
  async ({ tenant, no, planHash, wave, parallel, rehearsedMs, at }) => {
    const { store } = deps;
    const scope = scopeOf({ tenant, no });
    const inWave = (number: number): Promise<SiteUpgrade[]> =>
      everyItem((page) => store.siteUpgrades.list(scope, no, { ...page, wave: number }));
    const [stored, [rehearsed], sites] = await Promise.all([
      store.upgrades.plan(tenant, planHash),
      inWave(0),
      inWave(wave),
    ]);
    const ids = sites.map(({ site }) => site);
    if (!stored) return { sites: ids };
    const of = await schedules(deps, scope);
    const pace = paceFor(stored.plan, rehearsed, rehearsedMs);
    const endsAt = waveEnd({ sites: await of(sites), parallel, soakMs: 0 }, at, pace);
    return { sites: ids, names: shorten(sites.map(siteLabel).join(', '), 200), endsAt };
  };
