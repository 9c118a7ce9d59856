/** Decides which failures of a site's monitors are one outage, and when it has ended. */

import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { type Level, levels } from '@perennial/domain/desk/ticket/rules';
import type { Monitor, Outage } from '@perennial/domain/prevention/availability/rules';
import { ancestorsOf } from './dependencies.ts';
import { asMaintenance, type History, intervalsOf, overlay } from './intervals.ts';
import { intervalOf } from './schedule.ts';
import { stateNow } from './track.ts';

type Watched = Monitor & History;

export type Situation = {
  /** The enabled ones. */
  monitors: readonly Watched[];
  /** Those that are open, or that ended after `from`. */
  outages: readonly Outage[];
  maintenance: readonly Span[];
  /** States may have changed since this instant. */
  from: number;
  now: number;
};

type Failure = Span & { monitor: Watched; level: Level; isLive: boolean };

/** How long a ticket waits for a fresh result of the monitors that the failed one depends on. */
const dependencyWaitMs = 2_500;

const isFailing = ({ last, tracker }: Monitor, now: number): boolean =>
  last?.verdict === 'down' && now <= (tracker?.staleAt ?? 0);

/** Down time outside maintenance. `isOpen`: a monitor is down, but it is too early to call that an outage. */
const failuresOf = (monitor: Watched, { maintenance, outages, from, now }: Situation) => {
  const { level, failAfter } = monitor.settings;
  if (level === 'none') return { failures: [], isOpen: false };
  const state = stateNow(monitor.tracker, now);
  const isDown = state.state === 'down';
  // An agent's clock may be ahead.
  const range = { from: 0, to: Math.max(now, monitor.last?.at ?? 0) + 1 };
  const down = intervalsOf(monitor, range, now).filter((one) => one.state === 'down' && one.to >= from);
  const failures = overlay([...down, ...asMaintenance(maintenance)]).flatMap((span): Failure[] => {
    if (span.state !== 'down') return [];
    const isLive = span.to === range.to;
    if (isLive && !isFailing(monitor, now)) return [];
    // A monitor needs a few results to notice that maintenance is over.
    const lastFailedAt = isLive ? (monitor.last?.at ?? 0) : span.to - intervalOf(monitor.settings);
    const isEdge = maintenance.some(({ from, to }) => to === span.from || from === span.to);
    if (isEdge && lastFailedAt < span.from + (failAfter - 1) * intervalOf(monitor.settings)) return [];
    return [{ from: span.from, to: span.to, monitor, level, isLive }];
  });
  const isKnown = outages.some((one) => one.to === undefined && one.monitors.includes(monitor.id));
  return { failures, isOpen: isDown && !isKnown && !failures.some(({ isLive }) => isLive) };
};

/** What may explain a failure: the monitor itself, and those it depends on that were not seen working since. */
const suspectsOf = ({ monitor, from, to, isLive }: Failure, { monitors, now }: Situation) => {
  const ancestors = ancestorsOf(monitors, monitor);
  const failed = ancestors.filter((one) =>
    isLive
      ? isFailing(one, now) || stateNow(one.tracker, now).state === 'down'
      : intervalsOf(one, { from, to }, now).some(({ state }) => state === 'down'),
  );
  const unseen = isLive
    ? ancestors.filter(
        (one) => !failed.includes(one) && ((one.last?.at ?? 0) < from || one.last?.verdict === 'unknown'),
      )
    : [];
  const cause =
    failed.findLast((one) => !ancestorsOf(monitors, one).some((up) => failed.includes(up))) ?? monitor;
  return { cause, unseen, ids: [monitor, ...failed, ...unseen].map(({ id }) => id) };
};

/** The end of the outage, once all its monitors work again and none flaps. Silence ends nothing. */
const endOf = (outage: Outage, { monitors, now }: Situation): number | undefined => {
  const members = monitors.filter(({ id }) => outage.monitors.includes(id));
  const isWorking = (one: Watched): boolean => {
    const { state } = stateNow(one.tracker, now);
    // An interface is only degraded while its calendar is closed, which is no recovery.
    const isBack = state === 'up' || (state === 'degraded' && !one.settings.interface);
    return isBack && !one.tracker?.flapping && !isFailing(one, now);
  };
  if (!members.every(isWorking)) return undefined;
  const ends = members.flatMap(({ changes }) => {
    const last = changes.findLastIndex(({ state }) => state === 'down');
    return last < 0
      ? []
      : (changes.slice(last).find(({ state }) => state === 'up' || state === 'degraded')?.at ?? []);
  });
  return ends.some((at) => at > outage.from) ? Math.max(...ends) : now;
};

/** Returns the outages as they should be now. `againInMs`: plan again then, even without new results. */
export const planOutages = (situation: Situation): { outages: Outage[]; againInMs: number | undefined } => {
  const { monitors, now } = situation;
  const outages = structuredClone([...situation.outages]);
  const found = monitors.map((monitor) => failuresOf(monitor, situation));
  let againInMs = found.some(({ isOpen }) => isOpen) ? 2_000 : undefined;
  for (const failure of found.flatMap(({ failures }) => failures).sort((a, b) => a.from - b.from)) {
    const { monitor, from, to, level, isLive } = failure;
    const { cause, unseen, ids } = suspectsOf(failure, situation);
    const overlapping = outages.filter((one) =>
      isLive ? one.to === undefined : one.from <= to && from < (one.to ?? Infinity),
    );
    const isRelated = (outage: Outage): boolean =>
      monitors
        .filter(({ id }) => outage.monitors.includes(id))
        .some(
          (member) =>
            // Both say that the site is down.
            (member.settings.availability && monitor.settings.availability) ||
            [member, ...ancestorsOf(monitors, member)].some(({ id }) => ids.includes(id)),
        );
    const outage =
      overlapping.find((one) => one.monitors.includes(monitor.id)) ?? overlapping.find(isRelated);
    if (outage) {
      outage.monitors = [...new Set([...outage.monitors, cause.id, monitor.id])];
      const former = monitors.find(({ id }) => id === outage.cause);
      if (former && ancestorsOf(monitors, former).includes(cause)) outage.cause = cause.id;
      if (isLive && level < outage.level) outage.level = level;
      if (outage.to !== undefined && outage.late) outage.to = Math.max(outage.to, to);
      continue;
    }
    const decidedAt = (monitor.last?.at ?? 0) + (monitor.last?.tookMs ?? 0);
    const isJustDecided =
      monitor.tracker?.streaks.down?.n === monitor.settings.failAfter && now < decidedAt + dependencyWaitMs;
    if (cause === monitor && unseen.length > 0 && isJustDecided) {
      againInMs = 300;
      continue;
    }
    outages.push({
      tenant: monitor.tenant,
      site: monitor.site,
      id: `${monitor.id}/${from}`,
      cause: cause.id,
      from,
      monitors: [...new Set([cause.id, monitor.id])],
      ...(cause.settings.interface && { interface: cause.settings.interface.id }),
      ...(isLive
        ? { level: levels.find((one) => one === level || one === cause.settings.level) ?? level }
        : { level: 'P3', to, late: true }),
    });
  }
  for (const outage of outages) {
    const to = outage.to ?? endOf(outage, situation);
    if (to !== undefined) outage.to = to;
  }
  return { outages, againInMs };
};
