/** Converts a new-system value to the input format of an old-system column. */
import type { ColumnInfo } from '../schema-info/rules.ts';
import { conversionOf } from '../value/conversion.ts';
import { dateText, Moment, timeText } from '../value/moment.ts';
import { amountOf } from '../value/money.ts';
import { readDateTime } from '../value/read-iso.ts';
import type { ZoneClock } from '../value/zone-clock.ts';

/** Converts to local time; a value without an offset is unchanged. Undefined if it cannot be parsed. */
export const wallClock = (text: string, clock: ZoneClock | undefined): Moment | undefined => {
  const moment = new Moment();
  if (!readDateTime(text, moment)) return undefined;
  if (moment.offset !== undefined && clock !== undefined) {
    const instant = moment.localSeconds() - moment.offset;
    const offset = clock.ofInstant(instant);
    moment.setLocalSeconds(instant + offset);
    moment.offset = offset;
  }
  return moment;
};

const numbers: Readonly<Record<string, string>> = { t: '1', f: '0' };

/** `clock`: time zone of the old system's zoneless timestamps. */
export const writtenAs = (
  from: ColumnInfo,
  to: ColumnInfo,
  clock: ZoneClock | undefined,
): ((text: string) => string) => {
  const conversion = conversionOf(to, from);
  if (conversion) return conversion.reverse;
  if (from.type === 'money') return amountOf(from);
  if (from.kind === 'boolean' && ['integer', 'decimal', 'bits'].includes(to.kind))
    return (text) => numbers[text] ?? text;
  if (from.kind !== 'timestamptz' || to.kind === 'timestamptz') return (text) => text;
  return (text) => {
    const moment = wallClock(text, clock);
    if (moment === undefined || clock === undefined) return text;
    return to.kind === 'date' ? dateText(moment) : `${dateText(moment)} ${timeText(moment)}`;
  };
};
