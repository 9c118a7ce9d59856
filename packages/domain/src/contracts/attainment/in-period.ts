/** Which promises belong to a period: those due in it, as credits do. Pure. */
import type { Clock } from '../sla/rules.ts';

export type Period = { from: number; to: number };

export const isWithin = (at: number, { from, to }: Period): boolean => from <= at && at < to;

type Dated = Pick<Clock, 'dueAt' | 'breachedAt' | 'stoppedAt'>;

/** The instant by which a promise belongs to a period; undefined for one that is paused before it was due. */
export const countsAt = ({ breachedAt, dueAt, stoppedAt }: Dated): number | undefined =>
  breachedAt ?? dueAt ?? stoppedAt ?? undefined;

/** One without a due instant is kept in the period in which it stopped, or is paused in the one of `now`. */
export const isOf = (clock: Dated, period: Period, now: number): boolean =>
  isWithin(countsAt(clock) ?? now, period);
