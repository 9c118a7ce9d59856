import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { leftEmpty } from './seating.ts';

const seat = (role: string, ...people: string[]) => ({ role, people });

test('one person fills one seat, the earlier one', () => {
  expect(leftEmpty([seat('qa', 'li'), seat('lead', 'li')])).toEqual([seat('lead', 'li')]);
});

test('whoever can take two seats takes the one that nobody else can', () => {
  expect(leftEmpty([seat('qa', 'li', 'qian'), seat('lead', 'li')])).toEqual([]);
});

test('as many seats are filled as by trying every order', async () => {
  const most = ([first, ...rest]: { people: string[] }[], seated: string[]): number => {
    if (first === undefined) return 0;
    const free = first.people.filter((one) => !seated.includes(one));
    return Math.max(most(rest, seated), ...free.map((one) => 1 + most(rest, [...seated, one])));
  };
  const anySeats = fc.array(fc.record({ people: fc.shuffledSubarray([...'abcd']) }), { maxLength: 5 });
  await fc.assert(
    fc.property(anySeats, (seats) => {
      expect(seats.length - leftEmpty(seats).length).toBe(most(seats, []));
    }),
  );
});
