import { Temporal } from 'temporal-polyfill';

/** In milliseconds, positive east of Greenwich. */
export const utcOffsetAt = (timeZone: string, at: number): number =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone).offsetNanoseconds / 1e6;
