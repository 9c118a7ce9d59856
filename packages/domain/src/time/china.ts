/** Effective dates and due dates are days in China, which has no daylight saving time. */
import { Temporal } from 'temporal-polyfill';

export const startOfDay = (date: string): number => Date.parse(`${date}T00:00:00+08:00`);

export const dayAt = (at: number): string => new Date(at + 8 * 3_600_000).toISOString().slice(0, 10);

export const dateAfter = (date: string, duration: Temporal.DurationLike): string =>
  Temporal.PlainDate.from(date).add(duration).toString();
