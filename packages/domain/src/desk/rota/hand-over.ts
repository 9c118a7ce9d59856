import { dayMs } from '../../contracts/calendar/dates.ts';
import type { Rota } from '../../customers/register/schema.ts';
import { iso } from '../../time/iso.ts';
import { editedRota } from './edit.ts';
import { type Shift, shiftsOf } from './shifts.ts';

/** The person's running and coming shifts, within a year. */
export const shiftsAhead = (rota: Rota, person: string, now: number): Shift[] =>
  shiftsOf(rota, now, now + 366 * dayMs).filter((shift) => shift.person === person);

/** The successor takes the person's turns and overrides, and the running shift from now on. The past stays. */
export const handedOver = (rota: Rota, person: string, successor: string, now: number): Rota => {
  const people = rota.people.map((one) => (one === person ? successor : one));
  const swaps = rota.swaps.flatMap((swap) => {
    if (swap.person !== person || Date.parse(swap.to) <= now) return swap;
    if (Date.parse(swap.from) >= now) return { ...swap, person: successor };
    return [
      { ...swap, to: iso(now) },
      { ...swap, from: iso(now), person: successor },
    ];
  });
  // An edit leaves the running shift with its person.
  const left = shiftsAhead(editedRota(rota, { ...rota, people, swaps }, now), person, now);
  const taken = left.map(({ from, to }) => ({
    from: iso(Math.max(from, now)),
    to: iso(to),
    person: successor,
  }));
  return { ...rota, people, swaps: [...swaps, ...taken] };
};
