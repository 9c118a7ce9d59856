/** An independent implementation of the SLA rules: derives a ticket's clocks and due times from its timeline alone. */

import type { ClockPolicy } from '@perennial/domain/contracts/sla/policy/rules';
import { levels } from '@perennial/domain/desk/ticket/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { listedOf } from './calendars.ts';
import { beginning, type Facts, takeEvent } from './facts.ts';
import { termsOfVersion } from './terms.ts';
import { afterDays, measure, type PauseSpan, reach } from './windows.ts';

export type OracleClock = {
  policy: ClockPolicy;
  level: string;
  /** The contract version that applies. */
  version: number;
  start: number;
  stop?: number;
  cancelled: boolean;
};

export type Expected = {
  state: 'running' | 'paused' | 'met' | 'breached' | 'cancelled';
  dueAt: number | null;
  targetMs: number;
  elapsedMs: number;
};

const promisesOf = ({ version, level }: Facts) => {
  const found = levels.find((l) => l === level);
  if (!found) throw new Error(`no level ${level}`);
  return termsOfVersion(version).levels[found];
};

const pauseSpansOf = ({ policy, stop, start }: OracleClock, { rests }: Facts): PauseSpan[] =>
  policy.kind === 'regulatory'
    ? []
    : rests.filter(
        (r) =>
          (r.on === 'resolved' || policy.pausesOn.some((on) => on === r.on)) &&
          (r.to ?? Number.POSITIVE_INFINITY) > start &&
          (stop === undefined || r.from < stop),
      );

/** When the clock last ran, if it is paused now. A pause that begins as another ends continues it. */
const pausedSince = (rests: PauseSpan[]): number => {
  let since = Number.POSITIVE_INFINITY;
  for (const { from, to = since } of rests.toSorted((a, b) => b.from - a.from))
    if (to >= since) since = Math.min(since, from);
  return since;
};

const aimOf = (clock: OracleClock, facts: Facts): { dueAt: number | null; targetMs: number } => {
  const { policy, start } = clock;
  const listed = listedOf(policy.hours);
  const rests = pauseSpansOf(clock, facts);
  if ('ms' in policy.target)
    return { targetMs: policy.target.ms, dueAt: reach(listed, start, policy.target.ms, rests) };
  const planned = afterDays(listed, start, policy.target.workingDays, policy.target.endOfDay);
  const targetMs = measure(listed, start, planned, []);
  if (pausedSince(rests) < planned) return { targetMs, dueAt: null };
  const lost = targetMs - measure(listed, start, planned, rests);
  if (lost > 0) return { targetMs, dueAt: reach(listed, start, targetMs, rests) };
  // No open time was lost. If the deadline fell into a pause, the wall time that was left follows it.
  let pausedAt = planned;
  for (const { from, to = Infinity } of rests.toSorted((a, b) => b.from - a.from))
    if (from < pausedAt && to >= pausedAt) pausedAt = from;
  const always = listedOf({ kind: '24x7' });
  return {
    targetMs,
    dueAt: pausedAt < planned ? reach(always, pausedAt, planned - pausedAt, rests) : planned,
  };
};

/** The clock's expected state at `now`. */
export const expectedOf = (clock: OracleClock, facts: Facts, now: number): Expected => {
  const { policy, start, stop, cancelled } = clock;
  const rests = pauseSpansOf(clock, facts);
  const { dueAt, targetMs } = aimOf(clock, facts);
  const late = dueAt !== null && (stop === undefined ? now >= dueAt : stop > dueAt);
  const isPaused = rests.some((r) => r.to === undefined);
  const going = stop !== undefined ? 'met' : isPaused ? 'paused' : 'running';
  return {
    state: cancelled ? 'cancelled' : late ? 'breached' : going,
    dueAt,
    targetMs,
    elapsedMs: measure(listedOf(policy.hours), start, stop ?? now, rests),
  };
};

const isOpen = (clock: OracleClock, facts: Facts, now: number): boolean =>
  ['running', 'paused'].includes(expectedOf(clock, facts, now).state);

const wasMissed = (clock: OracleClock, facts: Facts, at: number): boolean =>
  clock.policy.kind === 'sla' && expectedOf(clock, facts, at).state === 'breached';

const stopBy = ({ policy, level, start, stop }: OracleClock, facts: Facts): number | undefined => {
  const { resolvedAt, recordedAt, workaroundAt, lastPublicAt } = facts;
  const first = (...at: (number | undefined)[]) => at.filter((x) => x !== undefined).sort((a, b) => a - b)[0];
  switch (policy.goal) {
    case 'acknowledge':
      return facts.acknowledgedAt;
    case 'triage':
      return facts.triagedAt;
    case 'response':
      return facts.respondedAt;
    case 'workaround':
      return first(workaroundAt, resolvedAt);
    case 'resolution':
      if (resolvedAt === undefined || level !== 'P3') return resolvedAt;
      return recordedAt === undefined ? undefined : Math.max(resolvedAt, recordedAt);
    case 'next-response':
      return stop ?? first(...[lastPublicAt, resolvedAt].filter((x) => x !== undefined && x >= start));
    case 'update':
      return resolvedAt;
    case 'manual':
      return stop;
  }
};

export type Oracle = { facts: Facts; clocks: Map<string, OracleClock>; cancelled?: TicketEvent };

const stopByCancellation = (clock: OracleClock, { facts, cancelled }: Oracle): number | undefined =>
  cancelled && wasMissed(clock, facts, cancelled.notedAt)
    ? Math.max(cancelled.at, Number(aimOf(clock, facts).dueAt) + 1)
    : undefined;

const begin = ({ clocks, facts }: Oracle, policy: ClockPolicy, start: number): void => {
  clocks.set(policy.name, {
    policy,
    level: facts.level,
    version: facts.version,
    start,
    cancelled: false,
  });
};

const rhythm = (everyMs: number): ClockPolicy => ({
  name: 'update',
  goal: 'update',
  kind: 'ola',
  target: { ms: everyMs },
  hours: { kind: '24x7' },
  pausesOn: ['customer', 'window'],
  startsOn: 'opened',
  warnAtPct: [],
  steps: [],
});

const nextUpdate = (oracle: Oracle): void => {
  const { facts, clocks } = oracle;
  const { updateEveryMs } = promisesOf(facts);
  const known = clocks.get('update');
  if (updateEveryMs === undefined) {
    if (known) known.cancelled = true;
  } else if (facts.lastPublicAt !== undefined) begin(oracle, rhythm(updateEveryMs), facts.lastPublicAt);
};

const isOf = (policy: ClockPolicy, group: string): boolean =>
  typeof policy.startsOn !== 'object' || policy.startsOn.group === group;

/** Applies a change of level or terms. `facts` are already updated; `was` has the earlier ones. */
const retargetAll = (oracle: Oracle, was: Facts, { kind, at, notedAt }: TicketEvent): void => {
  const { facts, clocks } = oracle;
  const policies = promisesOf(facts).clocks.filter((p) => isOf(p, facts.group));
  for (const [name, clock] of clocks)
    if (name !== 'update' && !policies.some((p) => p.name === name) && isOpen(clock, was, notedAt))
      clock.cancelled = true;
  for (const policy of policies) {
    const known = clocks.get(policy.name);
    if (known && wasMissed(known, was, at)) continue;
    // A clock that stopped before the contract changed keeps its old target.
    if (known?.stop !== undefined && kind === 'terms-changed') continue;
    if (known) Object.assign(known, { policy, level: facts.level, version: facts.version, cancelled: false });
    else if (policy.goal !== 'next-response' && policy.startsOn !== 'attached')
      begin(oracle, policy, policy.kind === 'sla' ? facts.openedAt : at);
  }
  nextUpdate(oracle);
};

const regroup = (oracle: Oracle, was: Facts, { at, notedAt }: TicketEvent): void => {
  const { facts, clocks } = oracle;
  for (const policy of promisesOf(facts).clocks.filter((p) => typeof p.startsOn === 'object')) {
    const known = clocks.get(policy.name);
    if (!isOf(policy, facts.group)) {
      if (known && isOpen(known, was, notedAt)) known.cancelled = true;
    } else if (!known || known.cancelled) begin(oracle, policy, at);
  }
};

const take = (oracle: Oracle, event: TicketEvent): void => {
  const { facts, clocks } = oracle;
  const was: Facts = { ...facts, rests: facts.rests.map((rest) => ({ ...rest })) };
  const policyNamed = (name: unknown) => promisesOf(facts).clocks.find((p) => p.name === name);
  const missed =
    event.kind === 'reopened'
      ? [...clocks.values()].filter((clock) => wasMissed(clock, was, event.notedAt))
      : [];
  takeEvent(facts, event);
  switch (event.kind) {
    case 'message-received': {
      if (event.data.afterResolution) break;
      const policy = promisesOf(facts).clocks.find((p) => p.goal === 'next-response');
      const known = clocks.get('next-response');
      if (policy && (!known || known.cancelled || known.stop !== undefined)) begin(oracle, policy, event.at);
      break;
    }
    case 'responded':
    case 'workaround-applied':
    case 'update-posted':
      nextUpdate(oracle);
      break;
    case 'releveled':
    case 'terms-changed':
      retargetAll(oracle, was, event);
      break;
    case 'cancelled':
      oracle.cancelled = event;
      break;
    case 'assigned':
      regroup(oracle, was, event);
      break;
    case 'clock-attached': {
      const policy = policyNamed(event.data.clock);
      if (policy) begin(oracle, policy, Number(event.data.since));
      break;
    }
    case 'clock-stopped': {
      const clock = clocks.get(String(event.data.clock));
      if (clock) clock.stop = event.at;
      break;
    }
    default:
  }
  for (const clock of clocks.values()) {
    if (clock.cancelled) continue;
    const stop = stopBy(clock, facts) ?? stopByCancellation(clock, oracle);
    if (stop === undefined) delete clock.stop;
    else clock.stop = stop;
  }
  if (event.kind === 'reopened')
    for (const [name, clock] of clocks) {
      const isBehind = clock.version !== facts.version;
      if (name === 'update' || clock.cancelled || clock.stop !== undefined || !isBehind) continue;
      if (missed.includes(clock)) continue;
      const policy = promisesOf(facts).clocks.find((p) => p.name === name && isOf(p, facts.group));
      if (policy) Object.assign(clock, { policy, level: facts.level, version: facts.version });
      else clock.cancelled = true;
    }
  if (event.kind === 'closed' || event.kind === 'cancelled')
    for (const clock of clocks.values()) if (isOpen(clock, was, event.notedAt)) clock.cancelled = true;
};

export const oracleOf = (opened: TicketEvent): Oracle & { take: (events: TicketEvent[]) => void } => {
  const facts = beginning(opened);
  const oracle: Oracle = { facts, clocks: new Map() };
  for (const policy of promisesOf(facts).clocks)
    if (policy.goal !== 'next-response' && policy.startsOn !== 'attached' && isOf(policy, facts.group))
      begin(oracle, policy, facts.openedAt);
  return { ...oracle, take: (events) => events.forEach((event) => void take(oracle, event)) };
};
