/** Turns what a probe found into a verdict. */

import type { BusinessHours } from '@perennial/domain/contracts/calendar/rules';
import type {
  Heartbeat,
  Monitor,
  MonitorResult,
  MonitorSettings,
  Threshold,
  Verdict,
} from '@perennial/domain/prevention/availability/rules';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { shorten } from '@perennial/domain/text/rules';
import { msg } from '@perennial/messages/message';
import { needsValue } from '../model.ts';

export type Found = Pick<ProbeResult, 'at' | 'tookMs' | 'outcome' | 'value' | 'path' | 'evidence'>;

/** The comparison that crosses the threshold, in symbols, which read the same in every language. */
const crossing = ({ above, below, slowerThanMs }: Threshold = {}, tookMs: number, value?: number) => {
  if (value !== undefined && above !== undefined && value > above) return `${value} > ${above}`;
  if (value !== undefined && below !== undefined && value < below) return `${value} < ${below}`;
  return slowerThanMs !== undefined && tookMs > slowerThanMs
    ? `${tookMs} ms > ${slowerThanMs} ms`
    : undefined;
};

/** Calendars cover a limited range of years, and no threshold tells ten years from more. */
const maxAgeMs = 10 * 365 * 86_400_000;

const measured = ({ interface: watched }: MonitorSettings, { at, value }: Found, hours: BusinessHours) => {
  if (value === undefined) return undefined;
  if (watched?.measure === 'count-gap') return Math.abs(value);
  if (watched?.measure !== 'last-success') return value;
  return Math.round(hours.between(at - Math.min(Math.round(value * 1_000), maxAgeMs), at) / 1_000);
};

/** `hours`: the calendar of an interface monitor. While it is closed, the worst verdict is `degraded`. */
export const judge = (
  { settings, usualPath }: Pick<Monitor, 'settings' | 'usualPath'>,
  found: Found,
  hours: BusinessHours,
): MonitorResult => {
  const { at, outcome, path } = found;
  const [tookMs, value] = [Math.round(found.tookMs), measured(settings, found, hours)];
  const result = (verdict: Verdict, why?: string): MonitorResult => ({
    at,
    tookMs,
    verdict,
    ...(value !== undefined && { value }),
    ...(path !== undefined && { path }),
    evidence: shorten(found.evidence, 500) + (why ? ` (${why})` : ''),
  });
  if (outcome === 'refused') return result('unknown');
  const isElsewhere = path !== undefined && usualPath !== undefined && path !== usualPath;
  const down = isElsewhere
    ? msg('health.otherPath', { path, usual: usualPath }).message
    : crossing(settings.down, tookMs, value);
  if (outcome === 'failed' || down) return result(hours.isOpen(at) ? 'down' : 'degraded', down);
  if (value === undefined && needsValue(settings)) return result('unknown', 'the result is not a number');
  const degraded = crossing(settings.degraded, tookMs, value);
  return result(degraded ? 'degraded' : 'up', degraded);
};

/** A missing heartbeat is a failure only if it could have been received: intake has been up since `listeningSince`. */
export const checkHeartbeat = (
  { settings, beat, savedAt }: Monitor,
  { graceMs }: Heartbeat,
  { at, hours, listeningSince }: { at: number; hours: BusinessHours; listeningSince: number },
): Found => {
  const isOverdue = (since: number) => hours.between(since, at) > settings.everyMs + graceMs;
  const last = beat
    ? `The last heartbeat was at ${new Date(beat.at).toISOString()}`
    : 'No heartbeat has arrived yet';
  if (beat && !isOverdue(beat.at)) {
    const evidence = beat.message ? `${last}: ${beat.message}` : last;
    return { at, tookMs: 0, outcome: beat.ok ? 'ok' : 'failed', value: beat.value, evidence };
  }
  const isMissed = isOverdue(Math.max(beat?.at ?? savedAt, listeningSince));
  return { at, tookMs: 0, outcome: isMissed ? 'failed' : 'refused', evidence: last };
};
