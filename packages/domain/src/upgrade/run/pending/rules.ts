/** Waves that the rollout has passed while some of their sites are still to be upgraded. */
import type { SiteCounts, WaveState } from '../rules.ts';

type Wave = { state: WaveState; sites: Pick<SiteCounts, 'open' | 'done'> };

export type ShownWaveState = WaveState | 'pending' | 'none-upgraded';

/** A wave is stored as `done` once later waves need not wait for it, even if its sites are postponed or skipped. */
export const shownWaveState = ({ state, sites }: Wave): ShownWaveState => {
  if (sites.open > 0 && (state === 'done' || (state === 'soaking' && sites.done === 0))) return 'pending';
  return state === 'done' && sites.done === 0 ? 'none-upgraded' : state;
};

type Run = {
  state: string;
  waves: readonly (Wave & { number: number })[];
  postponed?: readonly { site: string; wave: number }[];
};

/** Whether postponing the site lets a later wave begin before any site has been upgraded. */
export const leavesNoPilot = (
  { state, waves, postponed = [] }: Run,
  { site, wave, outcome }: { site: string; wave: number; outcome?: string },
): boolean => {
  if (state !== 'running' && state !== 'blocked') return false;
  if (waves.some(({ sites }) => sites.done > 0)) return false;
  const open = waves.reduce((sum, { number, sites }) => sum + (number <= wave ? sites.open : 0), 0);
  const others = postponed.filter((one) => one.wave <= wave && one.site !== site).length;
  return (
    open <= others + (outcome ? 0 : 1) && waves.some((one) => one.number > wave && one.state === 'planned')
  );
};
