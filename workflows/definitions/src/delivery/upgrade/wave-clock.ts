/** Deadlines for the start and end of waves. */

import type { PostponedSite, UpgradeRecord, WaveRun } from '@perennial/domain/delivery/upgrade/run/rules';
import { dueOf } from '@perennial/domain/platform/flow/phase-clock/rules';
import { excludeTime, markPhase, phaseDeadlines } from '../../platform/flow/phase-clock.ts';
import type { Draft } from './draft.ts';

type WaveKind = 'wave-late-start' | 'wave-late' | 'wave-escalated';
export type WaveDeadline = { at: number; kind: WaveKind; wave: number; label: string };

/** Grace period before a wave's start is reported as late. */
const toleranceMs = 60 * 60_000;

const isUnderWay = ({ state }: WaveRun): boolean => state === 'running' || state === 'stopped';

export const timeWave = ({ state: { record } }: Draft, of: { wave: number; endsAt: number }): void => {
  const wave = record.waves.find(({ number }) => number === of.wave);
  if (!wave || wave.clock || !isUnderWay(wave) || record.rollback) return;
  const startedAt = wave.startedAt ?? of.endsAt;
  wave.clock = { startedAt, plannedMs: Math.max(toleranceMs, of.endsAt - startedAt), pausedMs: 0 };
};

export const excludePause = (waves: readonly WaveRun[], from: number, to: number): void => {
  for (const { clock } of waves) if (clock && clock.endedAt === undefined) excludeTime(clock, from, to);
};

/** The wait for a postponed site does not count against the rollout. The other sites have their waves' clocks. */
export const notePostponed = ({ state, now }: Draft, wave: WaveRun, sites: PostponedSite[] = []): void => {
  if (sites.length === 0 && !wave.postponed) return;
  wave.postponed = sites;
  const run = state.record.phases.at(-1);
  const from = Math.max(now, state.postponedTo ?? now);
  const to = Math.max(from, ...sites.map(({ startsAt }) => startsAt));
  if (run && to > from) excludeTime(run, from, to);
  state.postponedTo = to;
};

/** The next planned wave's expected start, if known. */
const nextStart = ({ waves, phases }: UpgradeRecord): { wave: WaveRun; at: number } | undefined => {
  const index = waves.findIndex(({ state }) => state === 'planned');
  const wave = waves[index];
  if (!wave || wave.lateStartAt !== undefined) return undefined;
  const before = waves[index - 1];
  if (!before) return { wave, at: phases.at(-1)?.startedAt ?? 0 };
  if (before.soakUntil !== undefined) return { wave, at: before.soakUntil };
  if (before.endedAt !== undefined) return { wave, at: before.endedAt };
  const due = before.clock && dueOf(before.clock);
  return due && { wave, at: due.dueAt + before.soakMs };
};

export const waveDeadlines = (record: UpgradeRecord): WaveDeadline[] => {
  const { phase, waves, rollback, abort } = record;
  if (phase !== 'rollout' || rollback || abort) return [];
  const next = nextStart(record);
  return [
    ...waves.flatMap((wave): WaveDeadline[] => {
      const { clock, number, name } = wave;
      if (!clock || !isUnderWay(wave)) return [];
      // No 80 % warning: a wave spends most of its time waiting for windows.
      return phaseDeadlines(clock, name).flatMap(({ at, kind, label }) =>
        kind === 'warning' ? [] : [{ at, kind: `wave-${kind}`, wave: number, label }],
      );
    }),
    ...(next
      ? [
          {
            at: next.at + toleranceMs,
            kind: 'wave-late-start' as const,
            wave: next.wave.number,
            label: `${next.wave.name} should have begun`,
          },
        ]
      : []),
  ];
};

export const fireWave = ({ state: { record }, emit }: Draft, due: WaveDeadline): void => {
  const wave = record.waves.find(({ number }) => number === due.wave);
  if (!wave) return;
  const { kind, at } = due;
  if (kind === 'wave-late-start') wave.lateStartAt = at;
  else if (wave.clock) markPhase(wave.clock, { at, kind: kind === 'wave-late' ? 'late' : 'escalated' });
  emit({ kind, at, data: { wave: wave.number, name: wave.name } });
};
