/** A rota's schedule over a period. Instants are epoch ms, and periods are half-open. */
import { Temporal } from 'temporal-polyfill';
import { onCall } from '../../customers/register/on-call.ts';
import type { Person, Rota } from '../../customers/register/schema.ts';
import { isReachable } from '../../platform/notice/channel.ts';

export type Shift = {
  from: number;
  to: number;
  /** Absent before the rota starts. */
  person?: string;
  /** The override that put the person on this shift. */
  override?: Rota['swaps'][number];
};

export const gapReasons = ['nobody', 'deactivated', 'unreachable', 'noRole'] as const;
export type GapReason = (typeof gapReasons)[number];
export type Gap = Omit<Shift, 'override'> & { reason: GapReason };

/** From the last handover at or before `from` to the first at or after `to`. */
const handovers = ({ startsOn, handover, timeZone, everyDays }: Rota, from: number, to: number): number[] => {
  const first = Temporal.PlainDate.from(startsOn);
  const nth = (n: number): number =>
    first.add({ days: n * everyDays }).toZonedDateTime({ timeZone, plainTime: handover }).epochMilliseconds;
  let n = Math.max(0, Math.floor((from - nth(0)) / (everyDays * 86_400_000)) - 1);
  while (nth(n + 1) <= from) n++;
  const all = [nth(n)];
  for (let last = nth(n); last < to; all.push(last)) last = nth(++n);
  return all;
};

/** The shifts that overlap the period, uncut. A handover and the ends of an override each start a new one. */
export const shiftsOf = (rota: Rota, from: number, to: number): Shift[] => {
  const kept = (rota.keptShifts ?? []).map((one) => ({ from: Date.parse(one.from), to: Date.parse(one.to) }));
  const turns = [
    ...handovers(rota, from, to).filter((at) => !kept.some((one) => one.from < at && at < one.to)),
    ...kept.flatMap((one) => [one.from, one.to]),
  ];
  const overrides = rota.swaps.map((swap) => ({
    swap,
    from: Date.parse(swap.from),
    to: Date.parse(swap.to),
  }));
  const [start, end] = [Math.min(from, ...turns), Math.max(...turns)];
  const inner = overrides.flatMap((one) => [one.from, one.to]).filter((at) => start < at && at < end);
  const edges = [...new Set([start, ...turns, ...inner])].sort((a, b) => a - b);
  const shifts: Shift[] = [];
  edges.forEach((at, i) => {
    const until = edges[i + 1];
    if (until === undefined) return;
    const override = overrides.find((one) => one.from <= at && at < one.to)?.swap;
    const person = override?.person ?? onCall(rota, at);
    const last = shifts.at(-1);
    if (last && last.override === override && !turns.includes(at)) last.to = until;
    else shifts.push({ from: at, to: until, ...(person && { person }), ...(override && { override }) });
  });
  return shifts.filter((shift) => shift.to > from && shift.from < to);
};

const gapReasonOf = (person: Person | undefined, canWork: (id: string) => boolean): GapReason | undefined => {
  if (!person || person.customer !== undefined) return 'nobody';
  if (person.deactivatedAt !== undefined) return 'deactivated';
  if (!canWork(person.id)) return 'noRole';
  return isReachable(person) || person.contacts.phone || person.contacts.wecom ? undefined : 'unreachable';
};

/** The periods without a person on call who can be reached. */
export const gapsIn = (
  shifts: readonly Shift[],
  people: ReadonlyMap<string, Person>,
  canWork: (id: string) => boolean,
): Gap[] => {
  const gaps: Gap[] = [];
  for (const { override: _, ...shift } of shifts) {
    const reason = gapReasonOf(people.get(shift.person ?? ''), canWork);
    const last = gaps.at(-1);
    if (reason && last?.to === shift.from && last.person === shift.person) last.to = shift.to;
    else if (reason) gaps.push({ ...shift, reason });
  }
  return gaps;
};
