/** Forecasts the earliest wave dates if the plan were signed now. Instants are epoch ms. */
import type { UpgradeFacts } from '../check/facts.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import { waveTermsOf } from '../run/terms/of-plan.ts';
import { siteTermsOf } from '../site/terms/rules.ts';
import type { PlannedWave } from './rules.ts';
import { siteStarts } from './schedule.ts';

/** When its first site could begin, and its last; absent where none of them has a window. */
export type ForecastWave = PlannedWave & { earliest?: { firstAt: number; lastAt: number } };

/** A lower bound from notice periods, windows, freezes and soak times. The unrehearsed work counts as zero time. */
export const forecastWaves = (
  plan: UpgradePlan,
  waves: readonly PlannedWave[],
  { now, sites, noticeUntil }: Pick<UpgradeFacts, 'now' | 'sites' | 'noticeUntil'>,
): ForecastWave[] => {
  const byId = new Map(sites.map((site) => [site.id, site]));
  const sitesOf = (wave: PlannedWave) => wave.sites.flatMap((id) => byId.get(id) ?? []);
  const { passFreeze, soakMs: siteSoakMs } = siteTermsOf(plan);
  const pace = { siteMs: 0, windowMs: 1, emergency: passFreeze };
  let from = Math.max(
    now,
    plan.startAt === undefined ? now : Date.parse(plan.startAt),
    ...waves.flatMap(sitesOf).map(({ customer }) => noticeUntil[customer] ?? now),
  );
  return waves.map((wave) => {
    const { parallel, soakMs } = waveTermsOf(plan, wave);
    const starts = siteStarts({ sites: sitesOf(wave).map(({ schedule }) => schedule), parallel }, from, pace);
    if (starts.length === 0) return wave;
    const earliest = { firstAt: Math.min(...starts), lastAt: Math.max(...starts) };
    from = earliest.lastAt + siteSoakMs + soakMs;
    return { ...wave, earliest };
  });
};
