import { msg } from '@perennial/messages/message';
import { isTimeZone } from '../../../contracts/calendar/zone.ts';
import type { Expression } from '../plan/rules.ts';
import { dateText, eraText, Moment, offsetText, timeText } from '../value/moment.ts';
import { isZeroDate, readDateTime } from '../value/read-iso.ts';
import { isoDateIn } from '../value/sheet-cell.ts';
import { type ZoneClock, zoneClock } from '../value/zone-clock.ts';
import { type Evaluate, UnusablePlan } from './cell.ts';
import { compileDateFormat } from './date-format.ts';

type DateExpression = Extract<Expression, { date: unknown }>['date'];

export const clockOf = (zone: string | undefined): ZoneClock | undefined => {
  if (zone === undefined) return undefined;
  if (!isTimeZone(zone)) throw new UnusablePlan(msg('calendar.unknownZone', { tz: zone }));
  return zoneClock(zone);
};

/** Text of the plan's format to ISO text; with a zone, to the instant in UTC. */
export const compileDate = (
  { format, zone, zero }: DateExpression,
  of: Evaluate,
  isSheet = false,
): Evaluate => {
  const compiled = compileDateFormat(format);
  if ('fault' in compiled)
    throw new UnusablePlan(msg('plan.unusableFormat', { format, why: compiled.fault }));
  const clock = clockOf(zone);
  const moment = new Moment();
  return (row, cell) => {
    const text = of(row, cell);
    if (text === null) return null;
    const read = compiled.read(text, moment) || (isSheet && readDateTime(isoDateIn(text), moment));
    if (text.trim() === '' || isZeroDate(text) || (read && moment.year + moment.month + moment.day === 0))
      return zero === 'null' ? null : cell.refuse('value.zero-date', msg('row.zeroDateOption'));
    if (!read) return cell.refuse('date.format', msg('row.dateFormat', { format }));
    const problem = moment.problem();
    if (problem !== undefined) return cell.refuse('value.date', problem);
    if (clock === undefined) {
      const { offset } = moment;
      if (!moment.hasTime) return dateText(moment);
      return `${dateText(moment)} ${timeText(moment)}${offset === undefined ? '' : offsetText(offset)}${eraText(moment)}`;
    }
    const local = moment.localSeconds();
    const found = moment.offset ?? clock.ofLocal(local);
    if (found === 'gap') return cell.refuse('zone.gap', msg('row.zoneGapIn', { zone: zone ?? 'UTC' }));
    if (moment.offset === undefined && clock.twice) cell.ambiguous = true;
    moment.setLocalSeconds(local - found);
    return `${dateText(moment)} ${timeText(moment)}+00${eraText(moment)}`;
  };
};
