/** Estimates when waves end, from the sites' windows, concurrency and planned durations. */
import type { SiteSchedule } from '../../freeze/rules.ts';
import { nextWindow } from '../../freeze/windows.ts';
import type { SiteTerms } from '../site/terms/rules.ts';

/** `soakMs`: after its last site. */
export type WaveToTime = { sites: readonly SiteSchedule[]; parallel: number; soakMs: number };

/** `siteMs`: one site's duration including its soak. `windowMs`: the minimum window length. */
export type Pace = { siteMs: number; windowMs: number; emergency: boolean };

export const paceOf = ({ plannedMs, passFreeze }: SiteTerms, rehearsedMs = 1): Pace => {
  const { rollback: _, ...there } = plannedMs;
  const siteMs = Object.values(there).reduce((sum, ms) => sum + ms, 0);
  return { siteMs, windowMs: rehearsedMs, emergency: passFreeze };
};

/** Each site's start time. Sites without a window are omitted; they report their own blocker. */
export const siteStarts = (
  { sites, parallel }: Omit<WaveToTime, 'soakMs'>,
  from: number,
  { siteMs, windowMs, emergency }: Pace,
): number[] => {
  const opening = (schedule: SiteSchedule, at: number): number[] => {
    const window = nextWindow(schedule, at, windowMs, { emergency });
    return window ? [window.from] : [];
  };
  const lanes = Array.from({ length: parallel }, () => from);
  const asking = sites
    .flatMap((schedule) => opening(schedule, from).map((at) => ({ schedule, at })))
    .sort((a, b) => a.at - b.at);
  return asking.flatMap(({ schedule, at }) => {
    const free = Math.min(...lanes);
    const [begins] = free <= at ? [at] : opening(schedule, free);
    if (begins !== undefined) lanes[lanes.indexOf(free)] = begins + siteMs;
    return begins ?? [];
  });
};

export const waveEnd = (wave: WaveToTime, from: number, pace: Pace): number =>
  Math.max(from, ...siteStarts(wave, from, pace).map((at) => at + pace.siteMs));

/** Each wave starts after the previous one's soak. */
export const rolloutEnd = (waves: readonly WaveToTime[], from: number, pace: Pace): number =>
  waves.reduce((at, wave) => waveEnd(wave, at, pace) + wave.soakMs, from);
