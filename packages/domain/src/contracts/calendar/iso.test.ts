import { Temporal } from 'temporal-polyfill';
import { expect, test } from 'vitest';
import { isoIn } from './iso.ts';

test.each(['Asia/Shanghai', 'UTC', 'Europe/Berlin', 'America/St_Johns', 'Asia/Kathmandu'])(
  '%s is written as the date library writes it',
  (zone) => {
    const changes = ['2026-03-29T01:00Z', '2026-10-25T01:00Z', '2027-01-01T00:00Z', '1970-01-01T00:00Z'].map(
      Date.parse,
    );
    for (const at of changes.flatMap((one) => [one - 1, one]))
      expect(isoIn(zone)(at)).toBe(
        Temporal.Instant.fromEpochMilliseconds(at)
          .toZonedDateTimeISO(zone)
          .toString({ timeZoneName: 'never', smallestUnit: 'millisecond' }),
      );
  },
);
