/** How an edit of a rota takes effect, and whose duty it changes. */

import { dayMs } from '../../contracts/calendar/dates.ts';
import { onCall } from '../../customers/register/on-call.ts';
import type { Rota } from '../../customers/register/schema.ts';
import { iso } from '../../time/iso.ts';
import { shiftsOf } from './shifts.ts';

/** As far back as the calendar feed goes. */
const keptDays = 30;
const minPreviewDays = 42;
const maxPreviewDays = 366;

const rotationOf = ({ people, startsOn, handover, timeZone, everyDays }: Rota): string =>
  JSON.stringify([people, startsOn, handover, timeZone, everyDays]);

/** The position in `people` of the person after `current`. If `current` has left, the old order decides. */
const successorOf = (old: Rota, people: string[], current: string, handover: number): number => {
  if (people.filter((id) => id === current).length === 1)
    return (people.indexOf(current) + 1) % people.length;
  const due = old.people.indexOf(onCall(old, handover) ?? '');
  const next = [...old.people.slice(due), ...old.people].find((id) => people.includes(id));
  return next === undefined ? 0 : people.indexOf(next);
};

/**
 * The rota to store for an edit. A new rotation begins when the running shift ends, with the next person in its order.
 * A new `startsOn` counts the turns from that day instead.
 */
export const editedRota = (
  old: Rota,
  { keptShifts: _kept, offset: _offset, ...edited }: Rota,
  now: number,
): Rota => {
  if (rotationOf(old) === rotationOf(edited))
    return {
      ...edited,
      ...(old.keptShifts && { keptShifts: old.keptShifts }),
      ...(old.offset !== undefined && { offset: old.offset }),
    };
  const [before, after] = [
    { ...old, swaps: [] },
    { ...edited, swaps: [] },
  ];
  const kept = shiftsOf(before, now - keptDays * dayMs, now + 1);
  const running = kept.at(-1);
  const { people, everyDays } = edited;
  let offset = 0;
  if (running?.person !== undefined && old.startsOn === edited.startsOn) {
    const successor = successorOf(before, people, running.person, running.to);
    // After a change of times, a remainder of less than half a shift goes with the next whole shift.
    const midway = running.to + (everyDays * dayMs) / 2;
    const [first] = shiftsOf({ ...after, people: people.map((_, i) => `${i}`) }, midway, midway + 1);
    offset = (successor - Number(first?.person ?? 0) + people.length) % people.length;
    if (first && first.from > running.to)
      kept.push({ from: running.to, to: first.to, person: people[successor] });
  }
  const keptShifts = kept.flatMap(({ from, to, person }) =>
    person === undefined ? [] : { from: iso(from), to: iso(to), person },
  );
  return keptShifts.length === 0 ? edited : { ...edited, keptShifts, offset };
};

/** A period whose person changes. Times are ISO 8601, and null is nobody. */
export type ShiftChange = { rota: string; from: string; to: string; old: string | null; new: string | null };

/** Covers six weeks, a whole round and every override, but at most a year. */
export const shiftChanges = (before: Rota, after: Rota, now: number): ShiftChange[] => {
  const ends = [before, after].flatMap(({ people, everyDays, swaps }) => [
    now + Math.max(minPreviewDays, (people.length + 1) * everyDays) * dayMs,
    ...swaps.map(({ to }) => Date.parse(to)),
  ]);
  const until = Math.min(Math.max(...ends), now + maxPreviewDays * dayMs);
  const next = shiftsOf(after, now, until);
  return shiftsOf(before, now, until).flatMap((old) =>
    next.flatMap(({ person, ...shift }) => {
      const [from, to] = [Math.max(now, old.from, shift.from), Math.min(old.to, shift.to)];
      if (from >= to || person === old.person) return [];
      return { rota: after.id, from: iso(from), to: iso(to), old: old.person ?? null, new: person ?? null };
    }),
  );
};
