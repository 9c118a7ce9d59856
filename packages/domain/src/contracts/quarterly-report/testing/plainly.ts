/** Figures of a quarter straight from the events, one question at a time, without anything the report uses. */
import type { Told } from '../ticket-fact.ts';

type Period = { from: number; to: number };

const pct = (part: number, whole: number): number | null =>
  whole === 0 ? null : Number(((BigInt(part) * 100_000n) / BigInt(whole)).toString()) / 1_000;

const mean = (all: number[]): number | null =>
  all.length === 0 ? null : Math.floor(all.reduce((a, b) => a + b, 0) / all.length);

export const plainly = (tickets: readonly Told[], { from, to }: Period) => {
  const seen = tickets
    .map((t) => ({ ...t, events: t.events.filter(({ at }) => at < to) }))
    .filter(({ events }) => events.length > 0);
  const timesOf = (t: Told, kind: string) => t.events.filter((e) => e.kind === kind).map(({ at }) => at);
  const isIn = (at: number) => at >= from && at < to;
  const isSolved = (t: Told) => timesOf(t, 'resolved').length > timesOf(t, 'reopened').length;
  const lastOf = (t: Told) => Math.max(...timesOf(t, 'resolved'));
  const solved = seen.filter((t) => isSolved(t) && isIn(lastOf(t)));
  const left = seen.filter((t) => !isSolved(t) && timesOf(t, 'cancelled').length === 0);
  const given = seen
    .flatMap((t) => timesOf(t, 'resolved').map((at, i) => ({ at, next: timesOf(t, 'reopened')[i] })))
    .filter(({ at }) => isIn(at));
  const answered = seen
    .flatMap((t) =>
      timesOf(t, 'responded')
        .slice(0, 1)
        .map((at) => ({ at, ms: at - t.openedAt })),
    )
    .filter(({ at }) => isIn(at));
  const once = solved.filter((t) => {
    const first = Math.min(...timesOf(t, 'resolved'));
    return timesOf(t, 'reopened').length === 0 && timesOf(t, 'message-received').every((at) => at > first);
  });
  /** From each hold on the customer to its end, and from each solution that did not hold to its reopening. */
  const waited = (t: Told) => {
    const ends = (kind: string, at: number) => timesOf(t, kind).find((end) => end >= at) ?? at;
    const holds = t.events.filter(({ kind, data }) => kind === 'held' && data.on === 'customer');
    return [
      ...holds.map(({ at }) => ends('resumed', at) - at),
      ...timesOf(t, 'resolved').map((at) => ends('reopened', at) - at),
    ].reduce((a, b) => a + b, 0);
  };
  const ratings = seen.flatMap((t) => {
    const last = t.events.filter(({ kind }) => kind === 'accepted' || kind === 'reopened').at(-1);
    return last && isIn(last.at) && typeof last.data.rating === 'number' ? [last.data.rating] : [];
  });
  return {
    'tickets-opened': seen.filter((t) => isIn(t.openedAt)).length,
    'tickets-resolved': solved.length,
    'backlog': left.length,
    'backlog-age': mean(left.map((t) => to - t.openedAt)),
    'first-response-time': mean(answered.map(({ ms }) => ms)),
    'resolution-time': mean(solved.map((t) => lastOf(t) - t.openedAt - waited(t))),
    'handling-efficiency': pct(solved.length, solved.length + left.length),
    'first-contact-resolution': pct(once.length, solved.length),
    'satisfaction': pct(ratings.filter((rating) => rating > 3).length, ratings.length),
    'reopen-rate': pct(given.filter(({ next }) => next !== undefined).length, given.length),
  };
};
