/** Throttles lanes by the plan's limits or a manual override. */
import { chargeRateLimit, paceOf } from '@perennial/connectors/database/ledger/pace';
import type { LanePace } from '@perennial/connectors/database/load/run-lane';
import { lagOf } from '@perennial/connectors/database/probe/lag';
import type { ReadPace } from '@perennial/connectors/database/profile/read-paced';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { Limits } from '@perennial/domain/delivery/migration/run/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg, type Text } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import type { Heartbeat } from './heartbeat.ts';
import { isWithinHours } from './hours.ts';
import type { OpenRun } from './run-context.ts';
import { sleep } from './sleep.ts';

type Throttle = Plan['throttle'];

/** Poll interval of a throttled lane. */
const pollMs = 500;
/** After waiting this long, a lane ends its activity to free the worker's slot. */
export const maxWaitMs = 30_000;

/** A lane reads in one session and asks for its next chunk in another. */
const sessionsOfLane = 2;
/** Effectively unlimited. */
const maxSlots = 1_000;

/** Maximum number of concurrent lanes across the run's tables. */
export const laneSlotsFor = (
  { maxSourceSessions }: NonNullable<Throttle> = {},
  { lanes = maxSlots }: Limits = {},
): number =>
  Math.min(
    lanes,
    maxSourceSessions === undefined ? maxSlots : Math.max(1, Math.floor(maxSourceSessions / sessionsOfLane)),
  );

/** Rows per second across all lanes, or undefined for no limit. A manual limit takes precedence. */
export const rateFor = (
  { rowsPerSecond, hours }: NonNullable<Throttle> = {},
  byHand: Limits = {},
  now = new Date(),
  timeZone = defaultTimeZone,
): number | undefined => {
  if (byHand.rowsPerSecond !== undefined) return byHand.rowsPerSecond;
  return hours && isWithinHours(now, timeZone, hours) ? undefined : rowsPerSecond;
};

/** Explains the current rate limit to the user. */
const rateLimitText = ({ hours }: NonNullable<Throttle>, byHand: Limits, rate: number): Text => {
  if (byHand.rowsPerSecond !== undefined) return msg('throttle.manual', { rate });
  const allows = msg('throttle.plan', { rate });
  return hours ? msg('throttle.hours', { from: hours.from, to: hours.to, limit: allows }) : allows;
};

type Databases = Pick<OpenRun, 'plan' | 'target' | 'source'>;

/**
 * Why the copy must pause for database load, if it must. Omits live numbers so that the text stays stable.
 */
const overloadReason = async ({ plan, target, source }: Databases): Promise<Text | undefined> => {
  const { maxActiveSessions, maxLagMs } = plan.throttle ?? {};
  if (maxActiveSessions !== undefined && ((await source.server?.busy()) ?? 0) > maxActiveSessions)
    return msg('throttle.sessions', { max: maxActiveSessions });
  if (maxLagMs !== undefined && (await lagOf(target, source)) > maxLagMs)
    return msg('throttle.lag', { max: maxLagMs });
  return undefined;
};

type Waiting = Pick<Heartbeat, 'signal' | 'waits'>;

/**
 * Throttle for a single reader before the ledger exists. Undefined if the plan sets no limit. `aside` frees
 * the worker's slot while waiting.
 */
export const paceOfReader = (
  run: Databases,
  { signal, waits, aside = (resting) => resting() }: Waiting & Pick<StepDeps, 'aside'>,
): ReadPace | undefined => {
  const { throttle = {}, source } = run.plan;
  if ((throttle.rowsPerSecond ?? throttle.maxActiveSessions ?? throttle.maxLagMs) === undefined)
    return undefined;
  let rate: number | undefined;
  let paidUntil = 0;
  return {
    next: async () => {
      for (;;) {
        rate = rateFor(throttle, {}, new Date(), source.timeZone);
        const strain = await overloadReason(run);
        waits(strain ?? (rate === undefined ? undefined : rateLimitText(throttle, {}, rate)));
        const owedMs = rate === undefined ? 0 : paidUntil - performance.now();
        const waitMs = strain === undefined ? owedMs : pollMs;
        if (waitMs <= 0) return rate === undefined ? {} : { rows: rate };
        await aside(() => sleep(Math.min(waitMs, pollMs), signal));
      }
    },
    done: async ({ read, tookMs }) => {
      paidUntil = performance.now() - tookMs + (rate === undefined ? 0 : (read * 1_000) / rate);
    },
  };
};

/** `seat`: this lane's concurrency slot. `over` is called when the lane should end its activity. */
export const paceOfLane = (
  run: Databases & Pick<OpenRun, 'run'>,
  { seat, signal, waits, over }: Waiting & { seat: number; over: () => void },
): LanePace => {
  const { throttle = {}, chunk, source } = run.plan;
  /** The rate limit of the current chunk. */
  let rate: number | undefined;
  return {
    next: async () => {
      for (const until = Date.now() + maxWaitMs; ;) {
        const { restMs, ...byHand } = await paceOf(run.target, run.run);
        rate = rateFor(throttle, byHand, new Date(), source.timeZone);
        const strain = await overloadReason(run);
        waits(strain ?? (rate === undefined ? undefined : rateLimitText(throttle, byHand, rate)));
        const waitMs = Math.max(rate === undefined ? 0 : restMs, strain === undefined ? 0 : pollMs);
        const mayStay = seat <= laneSlotsFor(throttle, byHand);
        if (mayStay && waitMs === 0) {
          // Each chunk is read at full speed, so a low rate needs small chunks to avoid bursts.
          const rows = rate === undefined ? undefined : Math.min(rate, chunk?.rows ?? rate);
          return { ...chunk, ...(rows === undefined ? {} : { rows }) };
        }
        if (!mayStay || Date.now() >= until) {
          over();
          return undefined;
        }
        await sleep(Math.min(waitMs, pollMs), signal);
      }
    },
    done: async ({ read, tookMs }) => {
      if (rate !== undefined)
        await chargeRateLimit(run.target, run.run, { costMs: (read * 1_000) / rate, tookMs });
    },
  };
};
