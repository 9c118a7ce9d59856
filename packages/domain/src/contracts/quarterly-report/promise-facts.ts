import { reportedPlace } from '../../desk/ticket/context/rules.ts';
import type { TicketRecord } from '../../desk/ticket/record/rules.ts';
import type { Period } from '../attainment/in-period.ts';
import { overrunOf, promisesOf } from '../attainment/promises-of.ts';
import type { CalendarLookup } from '../calendar/hours.ts';
import type { PromiseFact } from './rules.ts';

type Told = Pick<TicketRecord, 'no' | 'customer' | 'module' | 'sources' | 'group' | 'openedAt' | 'clocks'>;

/** What was promised to the customer and due in the period. */
export const promiseFacts = (
  records: readonly Told[],
  { period, until }: { period: Period; until: number },
  calendars?: CalendarLookup,
): PromiseFact[] =>
  promisesOf(records, period, until)
    .filter(({ clock }) => clock.kind === 'sla')
    .map(({ record, record: { no: ticket, group }, clock, outcome, dueAt }) => ({
      ticket,
      module: reportedPlace(record, 'module'),
      level: clock.level,
      kind: clock.kind,
      clock: clock.name,
      outcome,
      dueAt,
      ...(group === undefined ? {} : { group }),
      overrunMs: outcome === 'breached' ? overrunOf(clock, until, calendars) : 0,
    }));
