/** Partitions a plan's sites into ordered waves. */
import type { WavePlan, WaveTake } from '../plan/rules.ts';

export type RingedSite = { id: string; ring?: string };

/** `plan`: index of the plan's wave that it comes from. */
export type PlannedWave = { number: number; name: string; plan: number; sites: string[] };

/** Bounds the state of a wave workflow, which tracks each site. */
export const maxSitesPerWave = 50;

/** Rounds up, so the share is never empty. Integer arithmetic keeps 7 % of 100 from becoming 7.000000000000001. */
export const shareOf = (total: number, percent: number): number =>
  Math.floor((total * Math.round(percent * 100) + 9_999) / 10_000);

const taken = (take: WaveTake, left: readonly RingedSite[], total: number): readonly RingedSite[] => {
  if ('ring' in take) return left.filter(({ ring }) => ring === take.ring);
  if ('sites' in take) return left.filter(({ id }) => take.sites.includes(id));
  if ('count' in take) return left.slice(0, take.count);
  return 'percent' in take ? left.slice(0, shareOf(total, take.percent)) : left;
};

/** `left`: sites in no wave. `empty`: indexes of waves without sites. */
export type Division = { waves: PlannedWave[]; left: string[]; empty: number[] };

/** `after`: the last existing wave number, from which numbering continues. */
export const divide = (sites: readonly RingedSite[], plans: readonly WavePlan[], after = 0): Division => {
  const waves: PlannedWave[] = [];
  const empty: number[] = [];
  let left = sites;
  plans.forEach(({ name, take }, plan) => {
    const found = taken(take, left, sites.length);
    if (found.length === 0) empty.push(plan);
    const ids = new Set(found.map(({ id }) => id));
    left = left.filter(({ id }) => !ids.has(id));
    const parts = Math.ceil(found.length / maxSitesPerWave);
    for (let part = 0; part < parts; part += 1)
      waves.push({
        number: after + waves.length + 1,
        name: parts === 1 ? name : `${name} ${part + 1}/${parts}`,
        plan,
        sites: found.slice(part * maxSitesPerWave, (part + 1) * maxSitesPerWave).map(({ id }) => id),
      });
  });
  return { waves, left: left.map(({ id }) => id), empty };
};
