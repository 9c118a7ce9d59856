/** Promises as the clocks of whole tickets tell them. Pure. */

import type { TicketRecord } from '../../desk/ticket/record/rules.ts';
import type { CalendarLookup } from '../calendar/hours.ts';
import { clockAt } from '../sla/clock-at.ts';
import { allRounds } from '../sla/rounds.ts';
import type { Clock } from '../sla/rules.ts';
import { outcomeOf } from './attainment.ts';
import { isOf, type Period } from './in-period.ts';
import type { Outcome } from './rules.ts';

type Told = Pick<TicketRecord, 'no' | 'customer' | 'module' | 'openedAt' | 'clocks'>;

export type Promised<R> = { record: R; clock: Clock; outcome: Outcome; dueAt: number | null };

/** Those that belong to a period, with how each has ended as seen at `now`; cancelled ones count nowhere. */
export const promisesOf = <R extends Told>(
  records: readonly R[],
  period: Period,
  now: number,
): Promised<R>[] =>
  records.flatMap((record) =>
    allRounds(record.clocks)
      .filter((clock) => isOf(clock, period, now))
      .flatMap((clock): Promised<R>[] => {
        const { level, kind, name, state } = clock;
        const dueAt = clock.breachedAt ?? clock.dueAt;
        const { no: ticket, customer, module, openedAt } = record;
        const of = { ticket, customer, module, openedAt, level, kind, clock: name };
        const outcome = outcomeOf({ ...of, state, dueAt }, now);
        return outcome === undefined ? [] : [{ record, clock, outcome, dueAt }];
      }),
  );

/** Counted time beyond the due instant, up to the stop or to `now`. */
export const overrunOf = (clock: Clock, now: number, calendars?: CalendarLookup): number =>
  clockAt(clock, now, calendars).overrunMs ?? clock.overrunMs ?? 0;
