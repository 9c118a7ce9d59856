/** Waves that the rollout has passed while some of their sites are still to be upgraded. */
import type { SiteCounts, WaveState } from '../rules.ts';

type Wave = { state: WaveState; sites: Pick<SiteCounts, 'open' | 'done'> };

export type ShownWaveState = WaveState | 'pending' | 'none-upgraded';

/** A wave is stored as `done` once later waves need not wait for it, even if its sites are postponed or skipped. */
export const shownWaveState = ({ state, sites }: Wave): ShownWaveState => {
  if (sites.open > 0 && (state === 'done' || (state === 'soaking' && sites.done === 0))) return 'pending';
  return state === 'done' && sites.done === 0 ? 'none-upgraded' : state;
};
