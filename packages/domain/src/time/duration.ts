import { Temporal } from 'temporal-polyfill';

export const dateAfter = (date: string, duration: Temporal.DurationLike): string =>
  Temporal.PlainDate.from(date).add(duration).toString();
