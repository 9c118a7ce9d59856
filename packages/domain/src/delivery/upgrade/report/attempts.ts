/** A site's attempts, from its events. Its record describes only the last one. */
import type { Coded } from '@perennial/messages/plain';
import { type RollbackCause, rollbackCauses, type SiteEvent, siteOutcomes } from '../site/rules.ts';

export const attemptOutcomes = [...siteOutcomes, 'postponed'] as const;

/** A rollback after the site had ended is an entry of its own. `reason`: why it did not end on the new version. */
export type Attempt = Partial<Coded<'reason'>> & {
  startedAt: number;
  endedAt?: number;
  outcome?: (typeof attemptOutcomes)[number];
  cause?: RollbackCause;
  downtimeMs: number;
};

export type PastEvent = Pick<SiteEvent, 'at' | 'reason' | 'data'> & { kind: string; by: string };

const extend = (attempt: Attempt, { kind, at, reason, data }: PastEvent): void => {
  if (kind === 'rollback-called') attempt.cause = rollbackCauses.find((cause) => cause === data.cause);
  if (kind === 'rollback-called' || (kind === 'blocked' && !attempt.cause)) attempt.reason = reason;
  const outcome = attemptOutcomes.find((one) => one === kind);
  if (outcome) Object.assign(attempt, { outcome, endedAt: at });
  // A site that ran out of time does not end, but waits for its next window.
  if (kind === 'in-service' && attempt.cause === 'window')
    Object.assign(attempt, { outcome: 'rolled-back', endedAt: at });
  if (outcome !== 'done') return;
  delete attempt.cause;
  delete attempt.reason;
};

export const attemptsOf = (events: readonly PastEvent[]): Attempt[] => {
  const attempts: Attempt[] = [];
  for (const event of events) {
    const { kind, at, data } = event;
    const begins = kind === 'rollback-called' || (kind === 'stage-entered' && data.stage !== 'rollback');
    if (begins && attempts.every(({ outcome }) => outcome)) attempts.push({ startedAt: at, downtimeMs: 0 });
    const last = attempts.at(-1);
    if (!last) continue;
    // The downtime of a failed site outlasts its attempt.
    if (kind === 'in-service' && typeof data.downtimeMs === 'number') last.downtimeMs += data.downtimeMs;
    if (!last.outcome) extend(last, event);
  }
  return attempts;
};

/** Whether there is more to tell than the site's own row does. Accepts the stored and the HTTP form. */
export const isEventful = (attempts: readonly { reason?: string }[]): boolean =>
  attempts.length > 1 || attempts.some(({ reason }) => reason !== undefined);

/** A site's own `downtimeMs` is the sum of its attempts. */
export const longestDowntimeMs = (site: { downtimeMs: number; attempts?: readonly Attempt[] }): number =>
  Math.max(0, ...(site.attempts ?? []).map(({ downtimeMs }) => downtimeMs)) || site.downtimeMs;
