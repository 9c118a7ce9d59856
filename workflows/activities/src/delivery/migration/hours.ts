import { minuteText } from '@perennial/messages/format/time';

/** `HH:mm` */
const minutesOf = (text: string): number => {
  const [hour = '0', minute = '0'] = text.split(':');
  return Number(hour) * 60 + Number(minute);
};

/** Half-open, and over midnight where it ends before it begins. */
export const isWithinHours = (
  now: Date,
  timeZone: string,
  { from, to }: { from: string; to: string },
): boolean => {
  const [minute, start, end] = [
    minutesOf(minuteText(now.getTime(), timeZone).slice(-5)),
    minutesOf(from),
    minutesOf(to),
  ];
  return start <= end ? minute >= start && minute < end : minute >= start || minute < end;
};
