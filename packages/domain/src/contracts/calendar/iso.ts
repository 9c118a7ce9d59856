import { localAt } from './zone.ts';

const twoDigits = (n: number): string => String(n).padStart(2, '0');

/** Writes instants (epoch ms) as ISO-8601 with the offset a time zone has at that moment. */
export const isoIn =
  (timeZone: string) =>
  (at: number): string => {
    const local = localAt(timeZone, at);
    const minutes = Math.round(Math.abs(local - at) / 60_000);
    const offset = `${local < at ? '-' : '+'}${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}`;
    return new Date(local).toISOString().slice(0, -1) + offset;
  };
