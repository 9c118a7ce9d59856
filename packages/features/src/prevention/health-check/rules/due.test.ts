import { expect, test } from 'vitest';
import { lastDue, nextDue } from './due.ts';

test.each([
  ['month', 1, 'Asia/Shanghai', '2026-03-01T05:59+08:00', '2026-02-01T06:00+08:00', '2026-03-01T06:00+08:00'],
  ['week', 7, 'Europe/Berlin', '2026-03-22T06:00+01:00', '2026-03-22T06:00+01:00', '2026-03-29T06:00+02:00'],
  [
    'quarter',
    15,
    'Asia/Shanghai',
    '2026-12-31T12:00+08:00',
    '2026-10-15T06:00+08:00',
    '2027-01-15T06:00+08:00',
  ],
])('every %s on day %d in %s, seen at %s', (every, day, timeZone, now, last, next) => {
  const plan = { every, day, hour: 6, timeZone };
  expect([lastDue(plan, Date.parse(now)), nextDue(plan, Date.parse(now))]).toEqual(
    [last, next].map(Date.parse),
  );
});
