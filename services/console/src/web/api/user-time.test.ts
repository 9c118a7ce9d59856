import { afterEach, expect, test } from 'vitest';
import { browserZone, instantOf, localTimeOf, setUserZone } from './user-time.ts';

afterEach(() => setUserZone(browserZone));

test.each([
  ['Asia/Shanghai', '2026-01-05T09:00', '+08:00'],
  ['America/St_Johns', '2026-01-05T00:00', '-03:30'],
  ['Europe/Berlin', '2026-03-29T01:30', '+01:00'],
  ['Europe/Berlin', '2026-03-29T03:30', '+02:00'],
  ['Europe/Berlin', '2026-10-25T02:30', '+02:00'],
])('in %s, %s is sent with %s and shown as it was typed', (zone, typed, offset) => {
  setUserZone(zone);
  expect(instantOf(typed)).toBe(`${typed}:00${offset}`);
  expect(localTimeOf(instantOf(typed))).toBe(typed);
});

test.each(['', 'T00:00', '2026-13-01T09:00'])('"%s" is left for the API to refuse', (typed) => {
  expect(instantOf(typed)).toBe(typed);
});
