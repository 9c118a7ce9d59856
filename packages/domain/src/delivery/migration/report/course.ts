/** How a run went, from its events alone: phases, rehearsals, attempts of the cut-over, what people did. */

import { iso } from '../../../time/iso.ts';
import { type Phase, phases } from '../plan/rules.ts';
import { type Verdict, verdicts } from '../verdict/rules.ts';
import type { ReportAction, ReportCutover, ReportPhase, ReportRehearsal } from './rules.ts';
import { isKind, type RunEvent } from './trail.ts';

type Run = {
  phase: Phase;
  startedAt: number;
  endedAt?: number;
  pausedMs: number;
  late: boolean;
  /** As the SLA engine has planned it. */
  planned?: { ms: number; dueAt: number };
};

const isPhase = (text: string | undefined): text is Phase => phases.some((phase) => phase === text);

const runsOf = (events: readonly RunEvent[], until: number): Run[] => {
  const runs: Run[] = [];
  let pausedAt: number | undefined;
  const goOn = (at: number): void => {
    const run = runs.at(-1);
    if (run && pausedAt !== undefined) run.pausedMs += at - Math.max(pausedAt, run.startedAt);
    pausedAt = undefined;
  };
  for (const event of events) {
    const { kind, at } = event;
    const last = runs.at(-1);
    if (kind === 'paused') pausedAt = at;
    if (kind === 'resumed' || kind === 'abort-called') goOn(at);
    if (kind === 'phase-late' && last) last.late = true;
    const [ms, dueAt] = [event.number('plannedMs'), event.number('dueAt')];
    if (kind === 'phase-planned' && last && ms !== undefined && dueAt !== undefined)
      last.planned = { ms, dueAt };
    if (isKind('closed', 'rolled-back', 'aborted')(event) && last) last.endedAt = at;
    const phase = event.text('phase');
    if (kind !== 'phase-entered' || !isPhase(phase)) continue;
    if (last) last.endedAt = at;
    runs.push({ phase, startedAt: at, pausedMs: 0, late: false });
  }
  goOn(until);
  return runs;
};

export const phasesOf = (
  events: readonly RunEvent[],
  until: number,
  plannedMs: (phase: Phase, at: number) => number,
): ReportPhase[] =>
  runsOf(events, until).map(({ phase, startedAt, endedAt, pausedMs, late, planned }) => ({
    phase,
    startedAt: iso(startedAt),
    ...(endedAt === undefined ? {} : { endedAt: iso(endedAt) }),
    plannedMs: planned?.ms ?? plannedMs(phase, startedAt),
    ...(planned ? { dueAt: iso(planned.dueAt) } : {}),
    tookMs: Math.max(0, (endedAt ?? until) - startedAt - pausedMs),
    pausedMs,
    late: late && planned?.ms !== 0,
  }));

const isVerdict = (text: string | undefined): text is Verdict => verdicts.some((verdict) => verdict === text);

export const rehearsalsOf = (events: readonly RunEvent[]): ReportRehearsal[] =>
  events.filter(isKind('rehearsed')).map(({ at, text, number }) => {
    const verdict = text('verdict');
    return {
      number: number('number') ?? 0,
      endedAt: iso(at),
      rows: number('rows') ?? 0,
      verdict: isVerdict(verdict) ? verdict : 'inconclusive',
      tookMs: number('ms') ?? 0,
    };
  });

export const cutoversOf = (events: readonly RunEvent[]): ReportCutover[] => {
  const attempts: ReportCutover[] = [];
  for (const { kind, at, by, reason, number } of events) {
    const attempt = attempts.at(-1);
    if (kind === 'cutover-called')
      attempts.push({ attempt: number('attempt') ?? attempts.length + 1, calledAt: iso(at), by });
    if (!attempt) continue;
    if (kind === 'frozen') attempt.frozenAt = iso(at);
    if (kind === 'flipped') attempt.flippedAt = iso(at);
    if (kind !== 'cut-over' && kind !== 'backed-out') continue;
    attempt.endedAt = iso(at);
    const downtimeMs = number('downtimeMs');
    if (downtimeMs !== undefined) attempt.downtimeMs = downtimeMs;
    if (kind === 'backed-out') attempt.backedOut = reason ?? '';
  }
  return attempts;
};

export const actionsOf = (events: readonly RunEvent[]): ReportAction[] =>
  events
    .filter(({ isPerson }) => isPerson)
    .map(({ at, kind, by, reason, text }) => ({
      told: { at: iso(at), kind, by },
      about: text('table') ?? text('finding'),
      reason,
    }))
    .map(({ told, about, reason }) => ({
      ...told,
      ...(about === undefined ? {} : { about }),
      ...(reason === undefined ? {} : { reason }),
    }));
