/** How far an upgrade is: what `watch` and boards show. */
import type { CalendarLookup } from '../../../contracts/calendar/hours.ts';
import { dueOf } from '../../../platform/flow/phase-clock/rules.ts';
import { type PhaseProgressOf, phaseProgress } from '../../../platform/flow/phase-progress.ts';
import type { UpgradePhase } from '../run/phases/rules.ts';
import type { UpgradeRecord, WaveRun, WaveState } from '../run/rules.ts';
import { isRollingBack, namedSite, type SiteUpgrade, siteStages, type TaskHead } from '../site/rules.ts';

export type SiteProgress = Pick<
  SiteUpgrade,
  | 'site'
  | 'siteName'
  | 'customer'
  | 'wave'
  | 'from'
  | 'to'
  | 'state'
  | 'stage'
  | 'attempt'
  | 'blockers'
  | 'heldUp'
  | 'heldRollback'
  | 'downSince'
> & {
  /** Fraction of stages completed, truncated to three decimals. 1 only after a successful upgrade. */
  done: number;
  task?: TaskHead;
  /** The rollback's reason. Absent once a new attempt starts. */
  rollback?: string;
  /** The current or next maintenance window. */
  window?: { from: number; to: number };
};

export type WaveProgress = Pick<WaveRun, 'number' | 'name' | 'state' | 'sites'> & {
  /** Set only while the wave runs. */
  dueAt?: number;
};

export type UpgradeProgress = Pick<
  UpgradeRecord,
  'no' | 'title' | 'state' | 'phase' | 'blockers' | 'outcome' | 'sites' | 'noticeUntil' | 'rev' | 'seq'
> & {
  /** Fraction of sites with any outcome; 0 until the waves are planned. */
  done: number;
  phases: PhaseProgressOf<UpgradePhase>[];
  waves: WaveProgress[];
  /** Sites of the active waves or rehearsal. */
  atWork: SiteProgress[];
  /** Pending approvals. */
  waitingFor: string[];
};

const share = (part: number, whole: number): number =>
  whole === 0 ? 0 : Math.floor((part * 1_000) / whole) / 1_000;

/** After a window overrun, the old rollback stays in the record during the next attempt. */
const rollbackReason = (site: SiteUpgrade): string | undefined =>
  isRollingBack(site) || ['parked', 'rolled-back', 'failed'].includes(site.state)
    ? site.rollback?.reason
    : undefined;

const siteProgress = (record: SiteUpgrade): SiteProgress => {
  const { customer, wave, from, to, state, stage, attempt, blockers, heldUp, downSince, window } = record;
  const rollback = rollbackReason(record);
  return {
    ...namedSite(record),
    customer,
    wave,
    from,
    to,
    state,
    stage,
    attempt,
    blockers,
    done: record.outcome === 'done' ? 1 : share(siteStages.indexOf(stage), siteStages.length),
    ...(record.heldRollback && { heldRollback: record.heldRollback }),
    ...(record.task && { task: record.task }),
    ...(heldUp ? { heldUp } : {}),
    ...(downSince === undefined ? {} : { downSince }),
    ...(rollback === undefined ? {} : { rollback }),
    ...(window ? { window: { from: window.from, to: window.to } } : {}),
  };
};

const atWork: readonly WaveState[] = ['running', 'stopped'];

/** Active waves; 0 is the rehearsal. A late site rollback makes a finished wave active again. */
export const activeWaves = ({ phase, waves, outcome, staging }: UpgradeRecord): number[] => {
  if (outcome !== undefined) return waves.filter(({ sites }) => sites.open > 0).map(({ number }) => number);
  if (phase === 'rehearsal') return [0];
  const active = waves
    .filter(({ state, sites }) => state !== 'planned' && (atWork.includes(state) || sites.open > 0))
    .map(({ number }) => number);
  return staging === 'following' ? [0, ...active] : active;
};

const waveProgress = ({ number, name, state, sites, clock }: WaveRun): WaveProgress => {
  const due = clock && clock.endedAt === undefined ? dueOf(clock) : undefined;
  return { number, name, state, sites, ...(due ? { dueAt: due.dueAt } : {}) };
};

/** `sites`: those of `activeWaves`. */
export const upgradeProgress = (
  record: UpgradeRecord,
  sites: readonly SiteUpgrade[],
  now: number,
  calendars?: CalendarLookup,
): UpgradeProgress => {
  const { no, title, state, phase, blockers, outcome, noticeUntil, rev, seq, approvals, pausedAt } = record;
  return {
    no,
    title,
    state,
    phase,
    blockers,
    rev,
    seq,
    sites: record.sites,
    ...(outcome === undefined ? {} : { outcome }),
    ...(noticeUntil === undefined ? {} : { noticeUntil }),
    done: share(record.sites.total - record.sites.open, record.sites.total),
    phases: record.phases.map((run) => phaseProgress(run, pausedAt, now, calendars)),
    waves: record.waves.map(waveProgress),
    atWork: sites.map(siteProgress),
    waitingFor: approvals.filter((one) => one.state === 'pending').map((one) => one.no),
  };
};
