/** The contract's `obligations` section, and why one cannot be scheduled. */
import { type Message, msg } from '@perennial/messages/message';
import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import type { FieldFault } from '../../errors.ts';
import { rule } from '../../input/rule.ts';
import { memberOf } from '../../input/salvage.ts';
import type { DateRange } from '../../time/rules.ts';
import { dayOf } from '../calendar/dates.ts';
import { serviceFile } from '../contract/service/schema.ts';
import { yearRangesOf } from '../contract/years.ts';
import {
  frequencies,
  type KindClause,
  type ObligationKind,
  type ObligationsClause,
  obligationKinds,
  serviceOfKind,
} from './rules.ts';
import { datedSlots, monthsOf, periodicSlots } from './slots.ts';

// 2001 has no 29 February, which most years would have to skip.
const date = z
  .string()
  .refine((text) => dayOf(text.length === 5 ? `2001-${text}` : text) !== undefined, rule('obligation.date'));

const kindFile = z.strictObject({
  every: z.enum(frequencies).optional(),
  dates: z.array(date).min(1).max(60).optional(),
  owner: registerId.optional(),
});

export const obligationsFile = z.strictObject({
  owner: registerId.optional(),
  escalateTo: registerId.optional(),
  remindDaysBefore: z.array(z.int().min(0).max(180)).max(5).optional(),
  escalateAfterDays: z.int().min(1).max(60).optional(),
  schedule: z.partialRecord(z.enum(obligationKinds), kindFile).optional(),
});

/** Each of these uses at least one unit of its service. */
const drawing: readonly ObligationKind[] = ['health-check', 'drill', 'training', 'assessment'];

const kindFaults = (
  kind: ObligationKind,
  { every, dates }: KindClause,
  term: DateRange,
  services: unknown,
): FieldFault[] => {
  const fault = (field: string, code: string, message: Message): FieldFault[] => [
    { path: `/obligations/schedule/${kind}/${field}`, code, ...message },
  ];
  if (every && dates) return fault('dates', 'conflict', msg('obligation.everyOrDates', { kind }));
  if (every === 'never' || (!every && !dates)) return [];
  const field = dates ? 'dates' : 'every';
  const key = serviceOfKind[kind];
  const service = serviceFile.safeParse(memberOf(services, key)).data;
  if (service?.included === false)
    return fault(field, 'notIncluded', msg('obligation.excluded', { kind, key }));
  if (kind === 'quarterly-report')
    return every === 'quarter' ? [] : fault(field, 'fixed', msg('obligation.quarterly'));
  const years = yearRangesOf(term);
  const owing = kind === 'renewal' ? years.slice(-1) : years;
  const outside = (dates ?? []).flatMap((one, i) =>
    owing.some((year) => datedSlots(year, [one]).length > 0)
      ? []
      : fault(
          `dates/${i}`,
          'outside',
          msg('obligation.outsideTerm', { date: one, from: owing[0]?.from ?? term.from, to: term.to }),
        ),
  );
  if (outside.length > 0) return outside;
  const most = Math.max(
    ...years.map(
      (year) => (every ? periodicSlots(year, monthsOf[every]) : datedSlots(year, dates ?? [])).length,
    ),
  );
  if (kind === 'annual-review' || kind === 'renewal')
    return (every ? every === 'year' : most === 1)
      ? []
      : fault(field, 'fixed', msg('obligation.once', { kind }));
  if (most === 0) return fault(field, 'tooShort', msg('obligation.termTooShort', { kind, ...term }));
  const { entitlement, atZero = 'refuse' } = service ?? {};
  if (!drawing.includes(kind) || atZero !== 'refuse' || !entitlement || entitlement.unit === 'unlimited')
    return [];
  const limit = (entitlement.amount * 12) / monthsOf[entitlement.per];
  return most > limit
    ? fault(field, 'exceeds', msg('obligation.overEntitlement', { kind, key, count: most, limit }))
    : [];
};

/** `term` is undefined if the file's dates are faulty themselves. */
export const obligationFaults = (file: unknown, term: DateRange | undefined): FieldFault[] => {
  const schedule = memberOf(memberOf(file, 'obligations'), 'schedule');
  return obligationKinds.flatMap((kind) => {
    const clause = kindFile.safeParse(memberOf(schedule, kind)).data;
    return clause && term ? kindFaults(kind, clause, term, memberOf(file, 'services')) : [];
  });
};

/** The people that the section names, by JSON pointer. */
export const peopleIn = ({ owner, escalateTo, schedule = {} }: ObligationsClause): [string, string][] =>
  [
    ['owner', owner],
    ['escalateTo', escalateTo],
    ...Object.entries(schedule).map(([kind, clause]) => [`schedule/${kind}/owner`, clause.owner]),
  ].flatMap(([path, person]): [string, string][] => (person ? [[`/obligations/${path}`, person]] : []));
